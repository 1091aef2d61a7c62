<?php

// Adapts a multisite network to vt.

// phpcs:disable PSR1.Files.SideEffects -- the cookie domain depends on the requested site

declare(strict_types=1);

// nginx cannot know which of an environment's hostnames have a site, so WordPress redirects the others.
add_action('ms_site_not_found', static function (object $network, string $domain): void {
    // During a change of the URL, the database has the new domain before wp-config.php does.
    $main = get_site(1);
    if (PHP_SAPI !== 'cli' && $main && $main->domain !== $domain) {
        header('Cache-Control: private, max-age=600');
        $scheme = parse_url(WP_HOME, PHP_URL_SCHEME);
        header("Location: $scheme://$main->domain{$_SERVER['REQUEST_URI']}", true, 301);
        exit;
    }
}, 10, 2);

// Browsers refuse the login cookie of the network's domain on a mapped domain.
add_action('ms_loaded', static function (): void {
    $shared = '.' . preg_replace('/^www\./', '', DOMAIN_CURRENT_SITE);
    if (!defined('COOKIE_DOMAIN') && !str_ends_with(".{$GLOBALS['current_blog']->domain}", $shared)) {
        define('COOKIE_DOMAIN', '');
    }
});
