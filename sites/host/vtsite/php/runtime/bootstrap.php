<?php

// Loaded by wp-config.php. It is outside the releases, so no deploy, rollback or export includes or removes it.

declare(strict_types=1);

require_once ABSPATH . 'wp-includes/plugin.php';

if (VT_REHEARSAL) {
    // A rehearsal must neither use the live site's caches nor act on the outside world.
    add_filter('enable_loading_object_cache_dropin', static fn (): bool => false);
    add_filter('enable_loading_advanced_cache_dropin', static fn (): bool => false);
    add_filter('pre_wp_mail', static fn (): bool => true, PHP_INT_MAX);
    add_filter('pre_http_request', static fn () => new WP_Error('http_request_not_executed', 'Rehearsal'), PHP_INT_MAX);
}

if (VT_REHEARSAL || defined('VT_BLOCK_SCHEDULED_JOBS')) {
    add_filter('pre_get_ready_cron_jobs', static fn (): array => [], PHP_INT_MAX);
    // Action Scheduler, which renews WooCommerce's subscriptions, also starts its queue from admin requests.
    add_filter('action_scheduler_allow_async_request_runner', static fn (): bool => false, PHP_INT_MAX);
    add_filter('action_scheduler_queue_runner_concurrent_batches', static fn (): int => 0, PHP_INT_MAX);
}

if (defined('VT_ALLOWED_CURL_OPTIONS')) {
    // WordPress has checked these requests against WP_ACCESSIBLE_HOSTS. The firewall knows them by their source port.
    add_action('http_api_curl', static fn ($curl) => curl_setopt_array($curl, VT_ALLOWED_CURL_OPTIONS));
}

if (($_SERVER['VT_BYPASS'] ?? '') === '1') {
    require __DIR__ . '/health-check.php';
}

if (defined('MULTISITE') && MULTISITE && defined('DOMAIN_CURRENT_SITE')) {
    require __DIR__ . '/network.php';
}

if (defined('VT_REDIS_USER') && !VT_REHEARSAL) {
    require __DIR__ . '/RedisStore.php';
    require __DIR__ . '/ObjectCache.php';
    require __DIR__ . '/object-cache.php';
    $GLOBALS['_wp_using_ext_object_cache'] = true;
}

if (VT_PAGE_CACHE && !VT_REHEARSAL) {
    require __DIR__ . '/PagePurge.php';
    (new Vt\PagePurge())->register();
    if (PHP_SAPI !== 'cli' && ($_SERVER['VT_UNCACHEABLE'] ?? '') !== '1') {
        require __DIR__ . '/PageCachePolicy.php';
        (new Vt\PageCachePolicy($_SERVER['QUERY_STRING'] ?? ''))->register();
    }
}

if (defined('VT_DENIED_PATHS') && ($_SERVER['VT_BYPASS'] ?? '') === '0') {
    require __DIR__ . '/DeniedPaths.php';
    (new Vt\DeniedPaths(VT_DENIED_PATHS))->register();
}

if (isset($_SERVER['VT_LOGIN'])) {
    require __DIR__ . '/MagicLogin.php';
    add_action('init', (new Vt\MagicLogin(VT_LOGIN_TOKENS))->handle(...), PHP_INT_MIN);
}

if (!VT_MAIL) {
    // This also stops plugins that send by SMTP.
    add_filter('pre_wp_mail', static function (mixed $result, array $mail): bool {
        error_log('vt: outgoing mail is off in this environment; not sent: ' . json_encode($mail['subject']));
        return true;
    }, PHP_INT_MAX, 2);
}

// The envelope sender would otherwise be the Linux user at this host's name, which relays refuse.
add_action('phpmailer_init', static function (object $mailer): void {
    $mailer->Sender = $mailer->Sender ?: $mailer->From;
}, PHP_INT_MAX);

// nginx logs these requests for fail2ban, and removes the header.
add_action('wp_login_failed', static function (): void {
    headers_sent() || header('X-Vt-Login: failed');
});

// WordPress detects URL rewriting from the server's name, which commands and cron do not have.
add_filter('got_url_rewrite', static fn (): bool => true);
