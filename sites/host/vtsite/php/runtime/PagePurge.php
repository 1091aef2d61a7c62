<?php

declare(strict_types=1);

namespace Vt;

/** Purges this environment's page cache at the end of a request that changed what visitors see. */
final class PagePurge
{
    /** The service behind this socket identifies the environment by the Linux user that connects. */
    private const SOCKET = 'unix:///run/vt-purge.sock';

    private const ACTIONS = [
        'activated_plugin', 'deactivated_plugin', 'upgrader_process_complete', 'switch_theme', 'customize_save_after',
        'wp_update_nav_menu', 'edited_term', 'delete_term', 'edit_comment', 'wp_update_comment_count',
        'update_option_blogname', 'update_option_blogdescription', 'update_option_permalink_structure',
        'update_option_show_on_front', 'update_option_page_on_front', 'update_option_sidebars_widgets',
        'woocommerce_product_set_stock_status', 'woocommerce_variation_set_stock_status', 'vt_purge_page_cache',
        'wp_initialize_site', 'wp_delete_site',
    ];

    /** Post types that have no page of their own, but appear on others. */
    private const LAYOUT_TYPES = ['wp_template', 'wp_template_part', 'wp_global_styles', 'wp_navigation', 'wp_block'];

    private bool $scheduled = false;

    public function register(): void
    {
        foreach (self::ACTIONS as $action) {
            add_action($action, $this->schedule(...));
        }
        add_action('wp_update_site', function (\WP_Site $new, \WP_Site $old): void {
            if (array_diff_key(array_diff_assoc($new->to_array(), $old->to_array()), ['last_updated' => true])) {
                $this->schedule();
            }
        }, 10, 2);
        // A saved settings page may have put the site behind a password.
        if (defined('WP_ADMIN') && !defined('DOING_AJAX') && ($_SERVER['REQUEST_METHOD'] ?? '') === 'POST') {
            add_action('added_option', $this->scheduleIfSetting(...));
            add_action('updated_option', $this->scheduleIfSetting(...));
            add_action('add_site_option', $this->scheduleIfSetting(...));
            add_action('update_site_option', $this->scheduleIfSetting(...));
        }
        add_action('transition_post_status', function (string $new, string $old, \WP_Post $post): void {
            if ($new === 'publish' || $old === 'publish') {
                $this->scheduleIfVisible($post);
            }
        }, 10, 3);
        add_action('deleted_post', function (mixed $id, \WP_Post $post): void {
            if ($post->post_status === 'publish') {
                $this->scheduleIfVisible($post);
            }
        }, 10, 2);
    }

    private function scheduleIfSetting(mixed $option): void
    {
        if (!preg_match('/^(cron$|_)/', (string) $option) && did_action('init') && current_user_can('manage_options')) {
            $this->schedule();
        }
    }

    private function scheduleIfVisible(\WP_Post $post): void
    {
        if (is_post_type_viewable($post->post_type) || in_array($post->post_type, self::LAYOUT_TYPES, true)) {
            $this->schedule();
        }
    }

    private function schedule(): void
    {
        if (!$this->scheduled) {
            $this->scheduled = true;
            register_shutdown_function($this->purge(...));
        }
    }

    private function purge(): void
    {
        $socket = @stream_socket_client(self::SOCKET, timeout: 5);
        if ($socket === false || !stream_set_timeout($socket, 10) || fgets($socket) !== "purged\n") {
            error_log('vt: the page cache was not purged; check vt-purge.socket on the host');
        }
    }
}
