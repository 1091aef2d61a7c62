<?php

declare(strict_types=1);

namespace Vt;

/**
 * Keeps private pages out of the page cache.
 *
 * A plugin may define DONOTCACHEPAGE in the middle of a page. Every response therefore starts as uncacheable, and is
 * buffered until the request ends. One whose headers are sent earlier stays uncacheable.
 */
final class PageCachePolicy
{
    private const MAX_PAGE_BYTES = 4 << 20;
    /** nginx reads this as 0. The spelling tells it from the same header of a plugin. */
    private const UNDECIDED = 'X-Accel-Expires: 00';

    private bool $ended = false;

    public function __construct(private readonly string $query)
    {
    }

    public function register(): void
    {
        header(self::UNDECIDED);
        // This precedes WordPress's own shutdown function, which flushes all buffers.
        register_shutdown_function(function (): void {
            $this->ended = true;
        });
        ob_start($this->finish(...), self::MAX_PAGE_BYTES);
    }

    private function finish(string $output, int $phase): string
    {
        $private = (defined('DONOTCACHEPAGE') && DONOTCACHEPAGE) || !empty($GLOBALS['current_user']->ID);
        if (headers_sent()) {
            return $output;
        }
        if ($private || $this->dependsOnQuery($output)) {
            header('X-Accel-Expires: 0');
        } elseif ($this->ended && $phase & PHP_OUTPUT_HANDLER_FINAL && in_array(self::UNDECIDED, headers_list())) {
            header_remove('X-Accel-Expires');
        }
        return $output;
    }

    /** A cacheable request has only tracking parameters, and visitors with other values get the same response. */
    private function dependsOnQuery(string $output): bool
    {
        $parameters = array_filter(explode('&', $this->query));
        if ($parameters && (http_response_code() !== 200 || preg_grep('/^Content-Encoding:/i', headers_list()))) {
            return true;
        }
        $page = $parameters ? urldecode(html_entity_decode($output)) : '';
        foreach (array_map(urldecode(...), $parameters) as $parameter) {
            $value = explode('=', $parameter, 2)[1] ?? '';
            // A short value, such as "email", occurs in most pages by chance.
            $forms = strlen($value) >= 16 ? [$value] : [$parameter, "value=\"$value\"", "value='$value'"];
            if (array_filter($forms, static fn (string $form): bool => str_contains($page, $form))) {
                return true;
            }
        }
        return false;
    }
}
