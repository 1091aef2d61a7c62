<?php

// Upgrades the database of WordPress itself, and returns whether that was necessary. Plugins migrate while they load.

declare(strict_types=1);

return static function (): bool {
    if ((int) get_option('db_version') === (int) $GLOBALS['wp_db_version']) {
        return false;
    }
    require_once ABSPATH . 'wp-admin/includes/upgrade.php';
    wp_upgrade();
    if (is_multisite() && is_main_site()) {
        // The job upgrades the other sites next, so the network admin need not ask for it.
        update_site_option('wpmu_upgrade_site', $GLOBALS['wp_db_version']);
    }
    return true;
};
