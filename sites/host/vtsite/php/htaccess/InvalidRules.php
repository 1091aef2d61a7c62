<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** An .htaccess file cannot be evaluated. As in Apache, the request is then refused. */
final class InvalidRules extends \RuntimeException
{
    public function __construct(public readonly string $path, string $problem)
    {
        parent::__construct($problem);
    }
}
