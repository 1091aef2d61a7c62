<?php

// Reads a JSON list of .htaccess files from standard input, and prints a list of problems for each.

declare(strict_types=1);

require __DIR__ . '/autoload.php';

$files = json_decode(stream_get_contents(STDIN), flags: JSON_THROW_ON_ERROR);
echo json_encode(array_map(Vt\Htaccess\Review::of(...), $files), JSON_THROW_ON_ERROR);
