<?php

// Reads NUL-terminated paths of .htaccess files from standard input, and prints a JSON list of problems for each.

declare(strict_types=1);

require __DIR__ . '/autoload.php';

$files = explode("\0", stream_get_contents(STDIN), -1);
echo json_encode(array_map(Vt\Htaccess\Review::of(...), $files), JSON_THROW_ON_ERROR);
