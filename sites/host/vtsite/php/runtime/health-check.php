<?php

// Adapts WordPress to the requests of a health check, which nginx has authenticated by the bypass token.

declare(strict_types=1);

// An admin request would otherwise wait for wordpress.org.
add_action('admin_init', static function (): void {
    foreach (['_maybe_update_core', '_maybe_update_plugins', '_maybe_update_themes'] as $check) {
        remove_action('admin_init', $check);
    }
}, PHP_INT_MIN);

// The job reports a fatal error, so WordPress need not mail the administrator about it.
add_filter('recovery_mode_email', static fn (array $email): array => ['to' => []] + $email);

if (isset($_SERVER['HTTP_X_VT_ADMINISTRATOR'])) {
    // Admin menus and notices run only for a user who is logged in. The session exists only in this request's memory.
    add_action('plugins_loaded', static function (): void {
        $query = is_multisite()
            ? ['blog_id' => 0, 'login__in' => get_super_admins() ?: ['']]
            : ['role' => 'administrator'];
        $id = (int) (get_users($query + ['number' => 1, 'fields' => 'ID'])[0] ?? 0);
        if ($id === 0) {
            return;
        }
        $token = bin2hex(random_bytes(16));
        $expiry = time() + 300;
        $sessions = [[hash('sha256', $token) => ['expiration' => $expiry]]];
        $read = static fn ($value, $user, $key) => $key === 'session_tokens' ? $sessions : $value;
        add_filter('get_user_metadata', $read, 10, 3);
        $write = static fn ($done, $user, $key) => $key === 'session_tokens' ? true : $done;
        add_filter('update_user_metadata', $write, 10, 3);
        add_filter('delete_user_metadata', $write, 10, 3);
        $cookies = ['auth' => AUTH_COOKIE, 'secure_auth' => SECURE_AUTH_COOKIE, 'logged_in' => LOGGED_IN_COOKIE];
        foreach ($cookies as $scheme => $name) {
            $_COOKIE[$name] = wp_generate_auth_cookie($id, $expiry, $scheme, $token);
        }
        wp_set_current_user($id);
    }, PHP_INT_MIN);
}
