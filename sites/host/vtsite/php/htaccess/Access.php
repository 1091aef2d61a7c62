<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** Order, Allow, Deny, Require and Satisfy. A condition that cannot be evaluated admits no visitor. */
final class Access
{
    public const HOST_RULES = ['order', 'allow', 'deny', 'satisfy'];
    public const REQUIREMENTS = ['require', '<requireall', '<requireany', '<requirenone'];
    public const PROVIDERS = ['all', 'ip', 'local', 'env', 'method', 'valid-user', 'user'];
    public const SECTIONS = ['<files', '<filesmatch', '<limit', '<limitexcept', ...self::REQUIREMENTS];

    private array $hostRules = [];
    private array $requirements = [];
    private ?Directive $userFile = null;
    private bool $wantsPassword = false;
    private bool $closed = false;

    /** @param array<list<Directive>> $files the files that apply, outermost first */
    public function __construct(private readonly Request $request, array $files)
    {
        // Apache applies the directives of all directories, then their Files sections, and then their If sections.
        [$scopes, $conditional] = [array_values($files), []];
        while (($scope = array_shift($scopes) ?? array_shift($conditional)) !== null) {
            $directives = $this->forMethod($scope);
            $this->merge($directives);
            foreach ($directives as $each) {
                if ($each->coversFile($request)) {
                    $scopes[] = $each->children;
                } elseif ($each->coversVisitor($request)) {
                    $conditional[] = $each->children;
                }
            }
        }
    }

    public function refusal(): ?Answer
    {
        [$byHost, $required] = [$this->admitsHost(), !$this->requirements || $this->any($this->requirements)];
        $either = $this->setting('satisfy') === 'any' && $this->requirements;
        if (!$this->closed && ($either ? $byHost || $required : $byHost && $required)) {
            return null;
        }
        return new Answer(!$this->closed && $this->wantsPassword && ($byHost || $either) ? 401 : 403);
    }

    /** Whether a section whose condition is not evaluated may refuse a request. */
    public static function closes(Directive $section): bool
    {
        return $section->children && !in_array($section->name, self::SECTIONS, true)
            && Expression::applies($section, null) === null && self::restricts($section->children);
    }

    private static function restricts(array $directives): bool
    {
        return (bool) array_filter($directives, static fn (Directive $each): bool => $each->name === 'deny'
            || ($each->name === 'require' && $each->keyword(1) !== 'granted')
            || ($each->name === 'rewriterule' && isset(Rewrites::flags($each)['f']))
            || self::restricts($each->children));
    }

    /** Each family of directives replaces what an outer scope has set for it. */
    private function merge(array $directives): void
    {
        $named = static fn (array $names) => array_filter($directives, fn ($each) => in_array($each->name, $names));
        $this->hostRules = $named(self::HOST_RULES) ?: $this->hostRules;
        $this->requirements = $named(self::REQUIREMENTS) ?: $this->requirements;
        $this->userFile = array_reverse($named(['authuserfile']))[0] ?? $this->userFile;
        $this->closed = $this->closed || array_filter($directives, self::closes(...));
    }

    private function forMethod(array $directives): array
    {
        return array_merge(...array_map(
            fn (Directive $each): array => $each->coversMethod($this->request) ? $each->children : [$each],
            $directives,
        ));
    }

    private function setting(string $name): string
    {
        $found = array_filter($this->hostRules, static fn (Directive $rule): bool => $rule->name === $name);
        return $found ? strtolower(implode(end($found)->arguments)) : '';
    }

    private function admitsHost(): bool
    {
        $matched = ['allow' => false, 'deny' => false];
        foreach ($this->hostRules as $rule) {
            foreach (isset($matched[$rule->name]) ? $rule->arguments : [] as $host) {
                $matched[$rule->name] = $matched[$rule->name] || match (true) {
                    strtolower($host) === 'from' => false,
                    strtolower(rtrim($host, ';')) === 'all' => true,
                    $this->request->isHealthCheck => $rule->name === 'allow',
                    str_starts_with($host, 'env=!') => !$this->isSet(substr($host, 5)),
                    str_starts_with($host, 'env=') => $this->isSet(substr($host, 4)),
                    default => $this->request->comesFrom($host),
                };
            }
        }
        return in_array($this->setting('order'), ['', 'deny,allow'], true)
            ? $matched['allow'] || !$matched['deny']
            : $matched['allow'] && !$matched['deny'];
    }

    /** A negation can refuse a request, but never admits one on its own. */
    private function any(array $rules): bool
    {
        return in_array(true, array_map($this->evaluate(...), $rules), true);
    }

    private function evaluate(Directive $rule): ?bool
    {
        $results = array_map($this->evaluate(...), $rule->children);
        $negated = $rule->keyword() === 'not';
        return match (true) {
            $rule->name === '<requireany' => in_array(true, $results, true),
            $rule->name === '<requireall' => in_array(true, $results, true) && !in_array(false, $results, true),
            $rule->name === '<requirenone' => in_array(true, $results, true) && !$this->request->isHealthCheck
                ? false : null,
            $rule->name !== 'require' => null,
            $negated => $this->holds($rule->keyword(1), array_slice($rule->arguments, 2))
                && !$this->request->isHealthCheck ? false : null,
            default => $this->holds($rule->keyword(), array_slice($rule->arguments, 1)),
        };
    }

    private function holds(string $provider, array $values): bool
    {
        if ($this->request->isHealthCheck && $provider !== 'all') {
            return in_array($provider, self::PROVIDERS, true);
        }
        $this->wantsPassword = $this->wantsPassword || in_array($provider, ['valid-user', 'user'], true);
        return match ($provider) {
            'all' => strtolower($values[0] ?? '') === 'granted',
            'ip' => (bool) array_filter($values, $this->request->comesFrom(...)),
            'local' => $this->request->comesFrom('127') || $this->request->comesFrom('::1'),
            'env' => (bool) array_filter($values, $this->isSet(...)),
            'method' => in_array($this->request->method(), $values, true),
            'valid-user' => Passwords::user($this->request, $this->userFile) !== null,
            'user' => in_array(Passwords::user($this->request, $this->userFile), $values, true),
            default => false,
        };
    }

    private function isSet(string $name): bool
    {
        return isset($this->request->environment[strtoupper($name)]);
    }
}
