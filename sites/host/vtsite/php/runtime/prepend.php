<?php

// PHP-FPM runs this before every request, so it also works when WordPress cannot start.

// phpcs:disable PSR1.Files.SideEffects -- the constant only holds the handle until the request ends

declare(strict_types=1);

// The open directory shows which release this request is running. It must precede the check for a write pause.
$vtReleaseHandle = opendir($_SERVER['DOCUMENT_ROOT']);

if (($_SERVER['VT_BYPASS'] ?? '') === '1') {
    if (isset($_SERVER['HTTP_X_VT_REHEARSAL'])) {
        $_SERVER['VT_REHEARSAL'] = '1';
    }
    if (isset($_SERVER['HTTP_X_VT_ORIGIN'])) {
        [$vtScheme, $_SERVER['HTTP_HOST']] = explode('://', $_SERVER['HTTP_X_VT_ORIGIN'], 2);
        $_SERVER['HTTPS'] = $vtScheme === 'https' ? 'on' : 'off';
    }
    register_shutdown_function(static function (): void {
        $fatal = E_ERROR | E_PARSE | E_CORE_ERROR | E_COMPILE_ERROR | E_USER_ERROR;
        $failed = static fn (): bool => ((error_get_last()['type'] ?? 0) & $fatal) !== 0;
        if (!$failed()) {
            // A plugin's shutdown function may end the response with fastcgi_finish_request().
            echo '<!-- vt:shutdown -->';
            // Registered during shutdown, this runs after all of the site's shutdown functions.
            register_shutdown_function(static function () use ($failed): void {
                echo $failed() ? '' : "\n<!-- vt:end-of-request -->";
            });
        }
    });
} elseif (
    file_exists($_SERVER['VT_PAUSE_FLAG'] ?? '')
    || file_exists(dirname($_SERVER['DOCUMENT_ROOT'], 2) . '/withdrawn-' . basename($_SERVER['DOCUMENT_ROOT']))
) {
    // This request waited for a free worker while a write pause started, or while its release was rolled back.
    http_response_code(503);
    header('Retry-After: 5');
    header('Cache-Control: no-store');
    exit("This site is being updated. Try again in a few seconds.\n");
}
