<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** The response that a rule gives in place of the file or page. */
final class Answer
{
    public function __construct(public readonly int $status, public readonly string $location = '')
    {
    }

    /** Escapes a part of the decoded path for use in a redirect. */
    public static function escape(string $path): string
    {
        return preg_replace_callback('~[^\w/.,:;=@!$&()*+\~-]~', static fn (array $c) => rawurlencode($c[0]), $path);
    }
}
