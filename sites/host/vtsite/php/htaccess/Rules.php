<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** Applies the .htaccess files on a request's path, in Apache's order: variables, access, rewrites, redirects. */
final class Rules
{
    public const SETTERS = ['setenvif', 'setenvifnocase', 'browsermatch', 'browsermatchnocase'];

    /** Paid downloads stay closed if their .htaccess file was lost, as it is in an archive without dot files. */
    private const DEFAULTS = [
        '/wp-content/uploads/woocommerce_uploads/' => 'Deny from all',
        '/wp-content/uploads/edd/' => "Deny from all\n<Files ~ \.(jpe?g|png|gif|webp)$>\nAllow from all\n</Files>",
    ];

    private const SUBSITE_UPLOADS = '~^(/wp-content/uploads/)sites/\d+/~';

    /** Lasts for one request, which may be evaluated twice. */
    private static array $parsed = [];

    /** Returns null if nginx may serve the request. */
    public static function decide(Request $request): ?Answer
    {
        $files = self::files($request);
        foreach (array_merge(...array_values($files)) as $directive) {
            self::setVariables($directive, $request);
        }
        $answer = (new Access($request, $files))->refusal();
        $files = array_map(static fn (array $directives): array => self::flatten($directives, $request), $files);
        $answer ??= self::rewrite($request, $files);
        foreach (array_merge(...array_reverse(array_values($files))) as $directive) {
            $answer ??= Redirects::apply($directive, $request);
        }
        return $answer;
    }

    /** @return array<string, list<Directive>> by the URL path of their directory, outermost first */
    private static function files(Request $request): array
    {
        [$files, $directory] = [[], ''];
        foreach (explode('/', $request->path, -1) as $name) {
            $directory .= "$name/";
            $file = "$request->root$directory.htaccess";
            if (is_file($file)) {
                $files[$directory] = self::$parsed[$file] ??= Parser::read($file);
            } elseif (!is_dir($request->root . $directory)) {
                break;
            } elseif ($default = self::DEFAULTS[preg_replace(self::SUBSITE_UPLOADS, '$1', $directory)] ?? null) {
                $files[$directory] = Parser::parse($default, $file);
            }
        }
        return $files;
    }

    /** Replaces each Files, Limit or If section that applies to the request with its content. */
    private static function flatten(array $directives, Request $request): array
    {
        $flat = [];
        foreach ($directives as $each) {
            // Redirects that depend on the scheme or the hostname are vt's own job.
            $redirectsToAddress = $each->children && preg_match(Rewrites::ADDRESS, $each->argument(0));
            $applies = $each->coversFile($request) || $each->coversMethod($request)
                || (!$redirectsToAddress && $each->coversVisitor($request));
            array_push($flat, ...($applies ? self::flatten($each->children, $request) : [$each]));
        }
        return $flat;
    }

    private static function setVariables(Directive $rule, Request $request): void
    {
        if (!in_array($rule->name, self::SETTERS, true)) {
            return;
        }
        $words = str_starts_with($rule->name, 'browser') ? ['User-Agent', ...$rule->arguments] : $rule->arguments;
        [$attribute, $pattern] = $words + ['', ''];
        $value = $request->variable(preg_match(Request::VARIABLES, $attribute) ? $attribute : "HTTP:$attribute");
        $matched = $rule->match($pattern, $value, str_ends_with($rule->name, 'nocase'));
        foreach ($matched ? array_slice($words, 2) : [] as $assignment) {
            [$name, $assigned] = explode('=', $assignment, 2) + [1 => '1'];
            $request->environment[strtoupper(ltrim($name, '!'))] = str_starts_with($name, '!') ? null : $assigned;
        }
    }

    /** Only the innermost file with rewrite directives applies, unless it inherits. RewriteEngine is always inherited. */
    private static function rewrite(Request $request, array $files): ?Answer
    {
        [$enabled, $active] = [false, []];
        foreach ($files as $directory => $directives) {
            $own = array_filter($directives, static fn (Directive $each) => str_starts_with($each->name, 'rewrite'));
            $inherits = !$own;
            foreach ($own as $each) {
                $enabled = $each->name === 'rewriteengine' ? $each->keyword() === 'on' : $enabled;
                $inherits = $inherits || ($each->name === 'rewriteoptions' && $each->keyword() === 'inherit');
            }
            $active = [$directory => $own] + ($inherits ? $active : []);
        }
        $answer = null;
        foreach ($enabled ? $active : [] as $directory => $own) {
            $answer ??= (new Rewrites($request, $directory))->apply($own);
        }
        return $answer;
    }
}
