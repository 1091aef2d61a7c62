<?php

declare(strict_types=1);

namespace Vt;

/**
 * Serves /vt-login. The token is in the link's fragment, which browsers do not send, and the page posts it.
 * It therefore reaches no access log, and a link preview does not use it up.
 */
final class MagicLogin
{
    private const PAGE = <<<'HTML'
        <!DOCTYPE html>
        <html lang="en">
        <title>Logging in</title>
        <form method="post" action="/vt-login"><input type="hidden" name="token"></form>
        <noscript>This login link needs JavaScript.</noscript>
        <script>
          document.forms[0].token.value = location.hash.slice(1);
          history.replaceState(null, '', location.pathname);
          document.forms[0].submit();
        </script>
        </html>
        HTML;

    public function __construct(private readonly string $tokenDirectory)
    {
    }

    public function handle(): never
    {
        nocache_headers();
        if ($_SERVER['REQUEST_METHOD'] !== 'POST') {
            exit(self::PAGE);
        }
        $user = is_string($_POST['token'] ?? null) ? $this->redeem($_POST['token']) : null;
        if ($user === null) {
            $message = 'This login link has expired or was already used. Run <code>vt sites login</code> again.';
            wp_die($message, 'Login link expired', ['response' => 403]);
        }
        wp_set_auth_cookie($user->ID);
        // A user of a network need not belong to its main site.
        $elsewhere = is_multisite() && !is_super_admin($user->ID);
        wp_safe_redirect($elsewhere ? get_dashboard_url($user->ID) : admin_url(), 303);
        exit;
    }

    private function redeem(string $token): ?\WP_User
    {
        $file = "$this->tokenDirectory/" . hash('sha256', $token);
        $grant = json_decode((string) @file_get_contents($file), true);
        // Of concurrent requests with the same token, only one succeeds in deleting the file.
        if ($grant === null || !@unlink($file) || microtime(true) > $grant['expires']) {
            return null;
        }
        return get_user_by('id', $grant['user']) ?: null;
    }
}
