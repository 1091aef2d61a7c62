<?php

// Runs the command in its arguments, which is wp-cron.php, for each site of a network that has events due.
// Each site needs a process of its own, because WordPress loads the plugins of only one.

// phpcs:disable PSR1.Files.SideEffects -- SHORTINIT must be defined here

declare(strict_types=1);

define('SHORTINIT', true);
require getcwd() . '/wp-load.php';

$due = [];
foreach ($wpdb->get_results("SELECT * FROM $wpdb->blogs WHERE archived = '0' AND deleted = 0 AND spam = 0") as $site) {
    $table = $wpdb->get_blog_prefix($site->blog_id) . 'options';
    $stored = (string) $wpdb->get_var("SELECT option_value FROM `$table` WHERE option_name = 'cron'");
    $times = array_filter(array_keys((array) @unserialize($stored, ['allowed_classes' => false])), is_int(...));
    // A site without events has not run yet, or a plugin stores them elsewhere.
    $next = $times ? min($times) : 0;
    if ($next <= time()) {
        $home = (string) $wpdb->get_var("SELECT option_value FROM `$table` WHERE option_name = 'home'");
        $due[] = [$next, [
            'HTTP_HOST' => $site->domain,
            'SERVER_NAME' => explode(':', $site->domain)[0],
            'REQUEST_URI' => "{$site->path}wp-cron.php",
            'HTTPS' => str_starts_with($home, 'https:') ? 'on' : 'off',
        ]];
    }
}
$wpdb->close();

// The longest wait comes first, so that slow sites cannot starve the others when a run reaches its time limit.
sort($due);
$failed = false;
foreach ($due as [, $request]) {
    clearstatcache();
    if (file_exists(dirname(getcwd(), 2) . '/paused')) {
        break;
    }
    $process = proc_open(array_slice($argv, 1), [], $pipes, null, $request + getenv());
    if ($process === false || proc_close($process) !== 0) {
        error_log("vt: cron failed for {$request['HTTP_HOST']}{$request['REQUEST_URI']}");
        $failed = true;
    }
}
exit((int) $failed);
