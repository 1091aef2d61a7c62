<?php

// Lists the installed plugins and themes, each with the update that WordPress would offer.

declare(strict_types=1);

return static function (array $args): array {
    // WordPress would report no updates if the API failed, and may be configured to make no requests at all.
    add_filter('pre_http_request', static function (mixed $response, array $request, string $url) use ($args): mixed {
        $url = preg_replace('#^https?://api\.wordpress\.org(?=/\w+/update-check/)#', '', $url, 1, $matched);
        if (!$matched) {
            return $response;
        }
        $curl = curl_init($args['api'] . $url);
        curl_setopt_array($curl, [
            CURLOPT_POSTFIELDS => http_build_query($request['body']),
            CURLOPT_USERAGENT => $request['user-agent'],
            CURLOPT_RETURNTRANSFER => true,
            CURLOPT_FAILONERROR => true,
            CURLOPT_TIMEOUT => 30,
        ] + (defined('VT_ALLOWED_CURL_OPTIONS') ? VT_ALLOWED_CURL_OPTIONS : []));
        $body = curl_exec($curl);
        if ($body === false) {
            $message = "cannot ask {$args['api']} for updates: " . curl_error($curl);
            throw new Vt\CommandError('download_failed', $message, 'check that the site host can reach this address');
        }
        return ['headers' => [], 'body' => $body, 'response' => ['code' => 200, 'message' => 'OK'], 'cookies' => []];
    }, PHP_INT_MAX, 3);

    $describe = static function (string $kind, string $name, string $version, mixed $offer) use ($args): array {
        $offer = (array) $offer;
        $newer = version_compare((string) ($offer['new_version'] ?? ''), $version, '>');
        $url = (string) ($offer['package'] ?? '');
        $path = preg_replace('#^https?://downloads\.wordpress\.org/#', '', $url);
        return compact('kind', 'name', 'version') + [
            'new_version' => $newer ? (string) $offer['new_version'] : null,
            'package' => $path === $url ? $url : "{$args['downloads']}/$path",
        ];
    };

    $components = [];
    $active = [];
    delete_site_transient('update_plugins');
    wp_update_plugins();
    $offers = get_site_transient('update_plugins')->response ?? [];
    foreach (get_plugins() as $file => $plugin) {
        $name = explode('/', $file)[0];
        // A directory can hold several plugins, of which at most one has an update.
        if (isset($offers[$file]) || !isset($components["plugin/$name"])) {
            $components["plugin/$name"] = $describe('plugin', $name, $plugin['Version'], $offers[$file] ?? null);
        }
        $active[$name] = ($active[$name] ?? false) || is_plugin_active($file);
        $components["plugin/$name"]['active'] = $active[$name];
    }
    delete_site_transient('update_themes');
    wp_update_themes();
    $offers = get_site_transient('update_themes')->response ?? [];
    foreach (wp_get_themes() as $name => $theme) {
        $components[] = $describe('theme', (string) $name, (string) $theme->get('Version'), $offers[$name] ?? null)
            + ['active' => in_array((string) $name, [get_stylesheet(), get_template()], true)];
    }
    return [
        'wordpress_version' => $GLOBALS['wp_version'],
        'php_version' => PHP_MAJOR_VERSION . '.' . PHP_MINOR_VERSION . '.' . PHP_RELEASE_VERSION,
        'components' => array_values($components),
    ];
};
