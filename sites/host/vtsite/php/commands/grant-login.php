<?php

// Stores the hash of a login token for a user, by default the first administrator or super admin.
// Returns the user's name, and the URL of the user's dashboard.

declare(strict_types=1);

use Vt\CommandError;

return static function (array $args): array {
    $query = is_multisite() ? ['blog_id' => 0, 'login__in' => get_super_admins() ?: ['']] : ['role' => 'administrator'];
    $user = $args['user'] === null
        ? current(get_users($query + ['orderby' => 'ID', 'number' => 1]))
        : (get_user_by('login', $args['user']) ?: get_user_by('email', $args['user']));
    if (!$user) {
        $missing = $args['user'] === null ? 'administrator' : "user named {$args['user']}";
        throw new CommandError('user_not_found', "WordPress has no $missing", 'name an existing user with --user');
    }
    wp_mkdir_p(VT_LOGIN_TOKENS);
    foreach (glob(VT_LOGIN_TOKENS . '/*') as $file) {
        if (@filemtime($file) < time() - 2 * $args['seconds']) {
            @unlink($file);
        }
    }
    $grant = json_encode(['user' => $user->ID, 'expires' => microtime(true) + $args['seconds']]);
    if (@file_put_contents(VT_LOGIN_TOKENS . "/{$args['hash']}", $grant) === false) {
        throw new CommandError('host_error', 'cannot store the login token: ' . error_get_last()['message']);
    }
    $elsewhere = is_multisite() && !is_super_admin($user->ID);
    return ['user' => $user->user_login, 'dashboard' => $elsewhere ? get_dashboard_url($user->ID) : admin_url()];
};
