<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/**
 * The rules of mod_rewrite that redirect or refuse a request.
 *
 * Internal rewrites are not applied. One that hides an existing file, usually behind a script that checks the visitor,
 * refuses the request instead.
 */
final class Rewrites
{
    private const LONG_FLAGS = [
        'forbidden' => 'f', 'gone' => 'g', 'last' => 'l', 'end' => 'l', 'pt' => 'l', 'nocase' => 'nc', 'ornext' => 'or',
        'redirect' => 'r', 'skip' => 's', 'chain' => 'c', 'env' => 'e', 'proxy' => 'p', 'qsappend' => 'qsa',
        'qsdiscard' => 'qsd',
    ];
    public const ADDRESS = '/HTTPS|HTTP_HOST|SERVER_(NAME|PORT)|SCHEME|FORWARDED.(PROTO|SSL)|X.PROTO|CF.VISITOR/i';
    /** Apache has values for these. A name that it does not know either is empty. */
    private const UNKNOWN_VARIABLES = '/^(TIME|LA-|SSL:|CONN_|CONTEXT_|IPV6|IS_SUBREQ|REMOTE_USER|AUTH_TYPE)/i';
    private const SMALLER_VARIANT = '/^[^?]*(\.(webp|avif|gz|br)|_gzip)$|webp-on-demand\.php/';

    private string $base;
    private array $groups = [];

    /** @param string $directory the URL path of the file's directory, with a final slash */
    public function __construct(private readonly Request $request, private readonly string $directory)
    {
        $this->base = $directory;
    }

    /** @return array<string, string> */
    public static function flags(Directive $rule): array
    {
        $flags = [];
        foreach (explode(',', trim($rule->argument(2), '[]')) as $flag) {
            [$name, $value] = explode('=', trim($flag), 2) + [1 => ''];
            $flags[self::LONG_FLAGS[strtolower($name)] ?? strtolower($name)] = $value;
        }
        return $flags;
    }

    public static function isInternal(Directive $rule): bool
    {
        $flags = self::flags($rule);
        return isset($flags['p']) || (!array_intersect(['r', 'f', 'g'], array_keys($flags))
            && !preg_match('~^(-$|https?\\\\?:)~i', $rule->argument(1)));
    }

    public static function canEvaluate(Directive $condition): bool
    {
        preg_match_all('/%\{([^}]*)\}/', $condition->argument(0), $names);
        return $condition->keyword() !== 'expr'
            && !str_contains($condition->argument(0), '${')
            && !preg_grep(self::UNKNOWN_VARIABLES, $names[1])
            && !preg_match('/^!?([<>]|-(eq|ne|[gl][et]) ?\d|-[UxhL]$)/', $condition->argument(1));
    }

    /** @param list<Directive> $directives */
    public function apply(array $directives): ?Answer
    {
        [$rules, $conditions] = [[], []];
        foreach ($directives as $directive) {
            if ($directive->name === 'rewritebase') {
                $this->base = rtrim($directive->argument(0), '/') . '/';
            } elseif ($directive->name === 'rewritecond') {
                $conditions[] = $directive;
            } elseif ($directive->name === 'rewriterule') {
                [$rules[], $conditions] = [[$directive, $conditions, self::flags($directive)], []];
            }
        }
        for ($index = 0; $index < count($rules); $index++) {
            [$rule, $conditions, $flags] = $rules[$index];
            if (!$this->matches($rule, $conditions, $flags)) {
                while (isset($rules[$index][2]['c'])) {
                    $index++;
                }
                continue;
            }
            $answer = $this->answer($rule, $flags);
            if ($answer && ($this->onlyChangesAddress($answer, $conditions) || $this->exempt($conditions))) {
                continue;
            }
            if ($answer || isset($flags['l'])) {
                return $answer;
            }
            $index += max(0, (int) ($flags['s'] ?? 0));
        }
        return null;
    }

    private function exempt(array $conditions): bool
    {
        return $this->request->isHealthCheck && $conditions
            && array_filter($conditions, self::canEvaluate(...)) === $conditions;
    }

    private function matches(Directive $rule, array $conditions, array $flags): bool
    {
        $pattern = $rule->argument(0);
        $subject = substr($this->request->path, strlen($this->directory));
        $this->groups = ['$' => $rule->match(ltrim($pattern, '!'), $subject, isset($flags['nc']))];
        if ((bool) $this->groups['$'] === str_starts_with($pattern, '!')) {
            return false;
        }
        $holds = false;
        foreach ($conditions as $condition) {
            // In doubt a rule applies if it refuses the request or keeps a visitor from a static file.
            $holds = $holds || (self::canEvaluate($condition)
                ? $this->holds($condition)
                : isset($flags['f']) || ($rule->argument(1) !== '-' && $this->isFile()));
            if (!isset(self::flags($condition)['or'])) {
                if (!$holds) {
                    return false;
                }
                $holds = false;
            }
        }
        return true;
    }

    private function holds(Directive $condition): bool
    {
        [$value, $test] = [$this->expand($condition->argument(0)), ltrim($condition->argument(1), '!')];
        [$ignoreCase, $groups] = [isset(self::flags($condition)['nc']), null];
        $result = match (true) {
            $test === '-f', $test === '-F' => is_file($value),
            $test === '-s' => is_file($value) && filesize($value) > 0,
            $test === '-d' => is_dir($value),
            $test === '-l' => is_link($value),
            str_starts_with($test, '=') => !($ignoreCase ? 'strcasecmp' : 'strcmp')($value, trim($test, '="')),
            default => (bool) ($groups = $condition->match($test, $value, $ignoreCase)),
        };
        $this->groups['%'] = $groups ?? $this->groups['%'] ?? null;
        return $result !== str_starts_with($condition->argument(1), '!');
    }

    private function answer(Directive $rule, array $flags): ?Answer
    {
        // WordPress's own block copies the Authorization header, which no rule reads. That must not prevent caching.
        if (isset($flags['e']) && !str_starts_with($flags['e'], 'HTTP_AUTHORIZATION:')) {
            [$name, $value] = explode(':', $flags['e'], 2) + [1 => ''];
            $this->request->environment[strtoupper($name)] = $this->expand($value);
        }
        $status = isset($flags['f']) ? 403 : (isset($flags['g']) ? 410 : Redirects::status($flags['r'] ?? '') ?? 302);
        if ($status >= 400 || $rule->argument(1) === '-') {
            return $status >= 400 ? new Answer($status) : null;
        }
        [$target, $query] = explode('?', $this->expand($rule->argument(1), true), 2) + [1 => null];
        $target = preg_match('~^(/|https?://)~i', $target) ? $target : $this->base . $target;
        if (self::isInternal($rule)) {
            $hidden = $this->isFile() && rawurldecode($target) !== $this->request->path;
            return $hidden && !preg_match(self::SMALLER_VARIANT, $rule->argument(1)) ? new Answer(403) : null;
        }
        $retained = !isset($flags['qsd']) && ($query === null || isset($flags['qsa']));
        $query = trim("$query&" . ($retained ? $this->request->variable('QUERY_STRING') : ''), '&');
        return new Answer($status, $query === '' ? $target : "$target?$query");
    }

    private function isFile(): bool
    {
        return $this->request->path !== '/index.php' && is_file($this->request->root . $this->request->path);
    }

    /** vt redirects to HTTPS and to the primary domain itself. The old host's rule would lead away from a preview URL. */
    private function onlyChangesAddress(Answer $answer, array $conditions): bool
    {
        return preg_match('~^https?://[^/?]*/*([^?]*)~i', $answer->location, $url)
            && rawurldecode("/$url[1]") === $this->request->path
            && array_filter($conditions, static fn (Directive $each) => preg_match(self::ADDRESS, $each->argument(0)));
    }

    private function expand(string $text, bool $forUrl = false): string
    {
        return preg_replace_callback('/\\\\(.)|([$%])(\d)|%\{([^}]*)\}/', function (array $part) use ($forUrl): string {
            $value = isset($part[4]) ? $this->request->variable($part[4])
                : (isset($part[2]) ? $this->groups[$part[2]][$part[3]] ?? '' : $part[1]);
            return $forUrl && ($part[0][0] === '$' || $part[0] === '%{REQUEST_URI}') ? Answer::escape($value) : $value;
        }, $text);
    }
}
