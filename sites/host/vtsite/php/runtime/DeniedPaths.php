<?php

declare(strict_types=1);

namespace Vt;

/** Refuses the other addresses that WordPress has for a denied path, such as /?rest_route=/wp/v2/users or /?p=12. */
final class DeniedPaths
{
    /** @param list<string> $patterns regular expressions from rules.py, without delimiters */
    public function __construct(private readonly array $patterns)
    {
    }

    public function register(): void
    {
        add_action('parse_request', function (\WP $wp): void {
            $route = $wp->query_vars['rest_route'] ?? null;
            if (is_string($route) && $route !== '') {
                $this->check('/' . rest_get_url_prefix() . '/' . ltrim(rtrim($route, '/\\'), '/'));
            }
        }, PHP_INT_MIN);
        add_action('template_redirect', function (): void {
            if (is_singular()) {
                $this->check(rawurldecode((string) parse_url((string) get_permalink(), PHP_URL_PATH)));
            }
        }, PHP_INT_MIN);
    }

    private function check(string $path): void
    {
        foreach ($this->patterns as $pattern) {
            if (preg_match("#$pattern#i", $path) !== 0) {
                status_header(403);
                header('Content-Type: text/plain');
                exit("Forbidden\n");
            }
        }
    }
}
