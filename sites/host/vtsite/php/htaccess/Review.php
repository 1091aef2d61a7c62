<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** Names the directives of an .htaccess file that do not work as they did in Apache. It never quotes their arguments. */
final class Review
{
    private const APPLIED = [
        ...Access::HOST_RULES, ...Access::SECTIONS, ...Redirects::NAMES, ...Rules::SETTERS,
        'authtype', 'authname', 'authuserfile', 'authbasicprovider', 'rewriteengine', 'rewritebase', 'rewriterule',
        'rewritecond',
    ];

    /** @return list<string> */
    public static function of(string $file): array
    {
        $lines = [];
        try {
            foreach (self::problems(Parser::read($file)) as $line => $problem) {
                $lines[$problem][] = $line;
            }
        } catch (InvalidRules $error) {
            return ["its directory is closed, because {$error->getMessage()}"];
        }
        return array_map(
            static fn (string $problem, array $numbers): string => "$problem (line " . implode(', ', $numbers) . ')',
            array_keys($lines),
            $lines,
        );
    }

    /** nginx has the equivalent of the rules for permalinks and for the sites of a network. */
    private static function isOfWordPress(Directive $rule): bool
    {
        $pattern = preg_replace('~^\^(\(\[_0-9a-zA-Z-]\+/\)\?)?~', '', $rule->argument(0));
        return $rule->argument(2) === '[L]' && match ($pattern) {
            '.' => ltrim($rule->argument(1), '/') === 'index.php',
            '(wp-(content|admin|includes).*)', '(.*\.php)$' => in_array($rule->argument(1), ['$1', '$2'], true),
            default => false,
        };
    }

    private static function problems(array $directives): \Generator
    {
        foreach ($directives as $directive) {
            if (in_array($directive->name, ['rewriterule', '<filesmatch'], true)) {
                $directive->match(ltrim($directive->argument(0), '!'), '');
            }
            if ($problem = self::problem($directive)) {
                yield $directive->line => $problem;
            } else {
                yield from self::problems($directive->children);
            }
        }
    }

    private static function problem(Directive $each): ?string
    {
        $name = preg_match('/^<?([a-z_]{1,40})$/', $each->name, $word) ? $word[1] : 'unknown text';
        $provider = $each->keyword($each->keyword() === 'not' ? 1 : 0);
        $hostNames = preg_grep('~^(from|all|env=.*|[\d./]+|.*:.*)$~i', $each->arguments, PREG_GREP_INVERT);
        return match (true) {
            Access::closes($each) => "the section $name is not evaluated, so its directory is closed",
            str_ends_with($name, 'if') && $each->children && preg_match(Rewrites::ADDRESS, $each->argument(0))
                => 'only access rules are applied under a condition on the scheme or hostname',
            $name === 'authuserfile' && !Passwords::file($each) => 'closed until you create .htpasswd beside it',
            $name === 'require' && !in_array($provider, Access::PROVIDERS, true) => 'require matches no visitor',
            in_array($name, ['allow', 'deny'], true) && $hostNames => 'host names match no visitor',
            $name === 'rewritecond' && !Rewrites::canEvaluate($each) => 'rewritecond is not evaluated',
            $name === 'rewriterule' && Rewrites::isInternal($each) && !self::isOfWordPress($each)
                => 'internal rewrites are not applied, and the files that they hide are closed',
            $name === 'options' && !preg_grep('/^\+?(indexes|execcgi|includes|multiviews)$/i', $each->arguments),
            $name === 'rewriteoptions' && $each->keyword() === 'inherit',
            Expression::applies($each, null) !== null,
            in_array($each->name, self::APPLIED, true) => null,
            default => "$name is ignored",
        };
    }
}
