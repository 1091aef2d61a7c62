<?php

declare(strict_types=1);

namespace Vt;

/** One run of a file in commands/. See call() in wordpress.py for the other side. */
final class Invocation
{
    private const FATAL = E_ERROR | E_PARSE | E_CORE_ERROR | E_COMPILE_ERROR | E_USER_ERROR;

    private bool $answered = false;

    public function __construct(private readonly array $request)
    {
    }

    /** Sets up what WordPress expects of a request. Call it before wp-load.php. */
    public function prepare(): void
    {
        $url = parse_url($this->request['url']);
        $_SERVER['HTTP_HOST'] = $url['host'] . (isset($url['port']) ? ":{$url['port']}" : '');
        $_SERVER['SERVER_NAME'] = $url['host'];
        $_SERVER['HTTPS'] = $url['scheme'] === 'https' ? 'on' : 'off';
        $_SERVER += ['REQUEST_URI' => $url['path'] ?? '/', 'REQUEST_METHOD' => 'GET', 'REMOTE_ADDR' => '127.0.0.1'];
        $_SERVER += ['SERVER_PROTOCOL' => 'HTTP/1.1', 'SERVER_PORT' => $url['scheme'] === 'https' ? '443' : '80'];

        define('WP_DISABLE_FATAL_ERROR_HANDLER', true);
        if ($this->request['installing']) {
            define('WP_INSTALLING', true);
        }
        if ($this->request['admin']) {
            define('WP_ADMIN', true);
        }
        register_shutdown_function($this->reportFatalError(...));

        require_once getcwd() . '/wp-includes/plugin.php';
        add_filter('enable_maintenance_mode', static fn () => false);
        add_filter('wp_die_handler', fn () => $this->reportDie(...), PHP_INT_MAX);
        if (!$this->request['extensions']) {
            $this->skipExtensions();
        }
    }

    public function run(): void
    {
        require_once ABSPATH . 'wp-admin/includes/admin.php';
        try {
            $result = (require __DIR__ . "/commands/{$this->request['command']}.php")($this->request['args']);
            if (is_wp_error($result)) {
                throw new CommandError('wordpress_error', wp_strip_all_tags($result->get_error_message()));
            }
            $this->answer(['result' => $result]);
        } catch (CommandError $error) {
            $this->fail($error->errorCode, $error->getMessage(), $error->fix);
        }
    }

    /** The filters last only while WordPress loads, so the command sees the real options. */
    private function skipExtensions(): void
    {
        $filters = [
            'pre_option_active_plugins' => static fn () => [],
            'pre_site_option_active_sitewide_plugins' => static fn () => [],
            'template_directory' => static fn () => '/nonexistent',
            'stylesheet_directory' => static fn () => '/nonexistent',
        ];
        foreach ($filters as $name => $filter) {
            add_filter($name, $filter);
            add_action('wp_loaded', static fn () => remove_filter($name, $filter));
        }
    }

    private function reportDie(mixed $message): never
    {
        $text = $message instanceof \WP_Error ? $message->get_error_message() : (string) $message;
        $this->fail('wordpress_error', 'WordPress stopped: ' . trim(preg_replace('/\s+/', ' ', strip_tags($text))));
        exit(1);
    }

    private function reportFatalError(): void
    {
        $error = error_get_last();
        if (!$this->answered && $error !== null && $error['type'] & self::FATAL) {
            $message = strtok($error['message'], "\n");
            $place = str_contains($message, $error['file']) ? '' : " in {$error['file']}:{$error['line']}";
            $this->fail('wordpress_error', "PHP fatal error: $message$place");
        }
    }

    private function fail(string $code, string $message, ?string $fix = null): void
    {
        $this->answer(['error' => ['code' => $code, 'message' => $message, 'fix' => $fix]]);
    }

    private function answer(array $outcome): void
    {
        $json = json_encode($outcome, JSON_INVALID_UTF8_SUBSTITUTE | JSON_THROW_ON_ERROR);
        $this->answered = true;
        fwrite(STDOUT, "{$this->request['marker']}$json\n");
    }
}
