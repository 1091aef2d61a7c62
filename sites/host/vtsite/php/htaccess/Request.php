<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** The request that nginx asks about. It records whether a rule looked at more than the method and the URL. */
final class Request
{
    /** The variables of mod_rewrite that have a value here. */
    public const VARIABLES = '/^(HTTP[_:].+|ENV:.+|HTTPS|(REQUEST|SCRIPT)_FILENAME|REQUEST_(URI|METHOD|SCHEME)'
        . '|THE_REQUEST|QUERY_STRING|DOCUMENT_ROOT|REMOTE_(ADDR|HOST)|SERVER_(NAME|ADDR|PORT|PROTOCOL))$/i';
    private const IN_CACHE_KEY = [
        'HTTP_HOST', 'SERVER_NAME', 'SERVER_PORT', 'REQUEST_METHOD', 'REQUEST_SCHEME', 'QUERY_STRING', 'DOCUMENT_ROOT',
    ];

    public readonly string $root;
    /** Decoded and normalized by nginx. */
    public readonly string $path;
    /** A health check passes every rule that admits some visitors. */
    public readonly bool $isHealthCheck;
    public bool $dependsOnVisitor = false;
    /** @var array<string, string> what SetEnvIf and the flag E have set, by name in upper case */
    public array $environment = [];

    public function __construct(private readonly array $server)
    {
        $this->root = $server['DOCUMENT_ROOT'];
        $this->path = $server['VT_PATH'];
        $this->isHealthCheck = $server['VT_BYPASS'] === '1';
        if (rawurldecode(explode('?', $server['REQUEST_URI'])[0]) !== $this->path && $this->path === '/index.php') {
            // Rules test this to tell a request for /index.php from one that was passed to WordPress.
            $this->environment['REDIRECT_STATUS'] = '200';
        }
    }

    public function variable(string $name): string
    {
        $name = strtoupper($name);
        return match (true) {
            $name === 'REQUEST_URI' => $this->path,
            $name === 'REQUEST_FILENAME', $name === 'SCRIPT_FILENAME' => $this->root . $this->path,
            $name === 'HTTPS' => $this->parameter('REQUEST_SCHEME') === 'https' ? 'on' : 'off',
            $name === 'REMOTE_HOST' => $this->parameter('REMOTE_ADDR'),
            str_starts_with($name, 'ENV:') => $this->environment[substr($name, 4)] ?? '',
            default => $this->parameter(strtr($name, ':-', '__')),
        };
    }

    /** Access rules for GET cover HEAD. */
    public function method(): string
    {
        return str_replace('HEAD', 'GET', $this->variable('REQUEST_METHOD'));
    }

    /** Accepts an address, a network with a prefix length or a mask, and the first bytes of an IPv4 address. */
    public function comesFrom(string $network): bool
    {
        [$base, $mask] = explode('/', rtrim($network, '.'), 2) + [1 => null];
        if (preg_match('/^\d+(\.\d+){0,2}$/', $base)) {
            return str_starts_with($this->variable('REMOTE_ADDR'), "$base.");
        }
        $bits = static fn (string $address): string => implode(array_map(
            static fn (int $byte): string => sprintf('%08b', $byte),
            unpack('C*', (string) inet_pton($address)),
        ));
        [$wanted, $actual] = [$bits($base), $bits($this->variable('REMOTE_ADDR'))];
        $length = is_numeric($mask) ? (int) $mask : (strspn($bits($mask ?? ''), '1') ?: strlen($wanted));
        return strlen($wanted) === strlen($actual) && strncmp($wanted, $actual, $length) === 0;
    }

    private function parameter(string $name): string
    {
        $this->dependsOnVisitor = $this->dependsOnVisitor || !in_array($name, self::IN_CACHE_KEY, true);
        return (string) ($this->server[$name] ?? '');
    }
}
