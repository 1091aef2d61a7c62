<?php

declare(strict_types=1);

spl_autoload_register(static function (string $class): void {
    require __DIR__ . '/' . substr(strrchr($class, '\\'), 1) . '.php';
});
