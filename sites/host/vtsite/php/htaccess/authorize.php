<?php

// Answers nginx's auth_request, which knows only 2xx, 401 and 403. Other responses travel in headers of a 403.

declare(strict_types=1);

namespace Vt\Htaccess;

// An error before the decision must refuse the request.
http_response_code(500);

require __DIR__ . '/autoload.php';

$request = new Request($_SERVER);
try {
    $answer = Rules::decide($request);
    // A CDN must not store what an unknown visitor would be refused.
    $stranger = ['REMOTE_ADDR' => '0.0.0.0', 'HTTP_AUTHORIZATION' => '', 'HTTP_COOKIE' => ''] + $_SERVER;
    if ($answer === null && $request->dependsOnVisitor && Rules::decide(new Request($stranger))) {
        header('X-Vt-Cache-Control: private');
    }
} catch (InvalidRules $error) {
    error_log("vt: refused a request because of $error->path: {$error->getMessage()}");
    $answer = new Answer(403);
}

if ($answer === null) {
    // nginx repeats this answer for the same URL, so that a busy page or file does not need PHP for each request.
    header('X-Accel-Expires: ' . ($request->dependsOnVisitor ? 0 : 1), true, 200);
} elseif ($answer->status === 401) {
    header('WWW-Authenticate: Basic realm="Restricted"', true, 401);
} else {
    header("X-Vt-Status: $answer->status", true, 403);
    header('X-Vt-Location: ' . preg_replace_callback('/[^!-~]/', fn ($c) => rawurlencode($c[0]), $answer->location));
}
