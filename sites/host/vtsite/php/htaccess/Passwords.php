<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** Checks basic authentication against a file that htpasswd wrote. */
final class Passwords
{
    private const MAX_BYTES = 1 << 20;
    private const MAX_PASSWORD_BYTES = 256;
    private const ALPHABET = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

    /** AuthUserFile usually names a path on an earlier host, so .htpasswd beside the .htaccess file stands in. */
    public static function file(Directive $userFile): ?string
    {
        foreach ([$userFile->argument(0), dirname($userFile->file) . '/.htpasswd'] as $file) {
            if (str_starts_with($file, '/') && is_file($file) && is_readable($file)) {
                return $file;
            }
        }
        return null;
    }

    /** Returns the name of the user whose password the request has. */
    public static function user(Request $request, ?Directive $userFile): ?string
    {
        if (!preg_match('/^Basic +(\S+)$/i', $request->variable('HTTP_AUTHORIZATION'), $header) || !$userFile) {
            return null;
        }
        $file = self::file($userFile)
            ?? throw new InvalidRules($userFile->file, 'its password file is missing; create .htpasswd beside it');
        [$user, $password] = explode(':', base64_decode($header[1]), 2) + [1 => ''];
        foreach (explode("\n", file_get_contents($file, length: self::MAX_BYTES)) as $line) {
            [$name, $hash] = explode(':', trim($line)) + [1 => ''];
            if ($name === $user && !str_starts_with($name, '#') && strlen($password) <= self::MAX_PASSWORD_BYTES) {
                return self::verify($password, $hash) ? $user : null;
            }
        }
        return null;
    }

    private static function verify(string $password, string $hash): bool
    {
        return match (true) {
            str_starts_with($hash, '{SHA}') => hash_equals($hash, '{SHA}' . base64_encode(sha1($password, true))),
            str_starts_with($hash, '$apr1$') => hash_equals($hash, self::apr1($password, explode('$', $hash)[2])),
            default => password_verify($password, $hash),
        };
    }

    /** MD5-crypt with Apache's prefix, which is the default of htpasswd and unknown to crypt(). */
    private static function apr1(string $password, string $salt): string
    {
        $length = strlen($password);
        $input = "$password\$apr1\$$salt" . str_pad('', $length, md5($password . $salt . $password, true));
        for ($bits = $length; $bits > 0; $bits >>= 1) {
            $input .= $bits & 1 ? "\0" : $password[0];
        }
        $digest = md5($input, true);
        for ($round = 0; $round < 1000; $round++) {
            $middle = ($round % 3 ? $salt : '') . ($round % 7 ? $password : '');
            $digest = md5($round & 1 ? $password . $middle . $digest : $digest . $middle . $password, true);
        }
        $hash = "\$apr1\$$salt\$";
        foreach ([[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]] as $group) {
            $value = array_reduce($group, static fn (int $sum, int $at): int => $sum << 8 | ord($digest[$at]), 0);
            for ($digit = 0; $digit <= count($group); $digit++) {
                $hash .= self::ALPHABET[$value >> 6 * $digit & 63];
            }
        }
        return $hash;
    }
}
