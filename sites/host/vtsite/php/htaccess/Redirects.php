<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** Redirect and its variants, from mod_alias. */
final class Redirects
{
    public const NAMES = ['redirect', 'redirectmatch', 'redirectpermanent', 'redirecttemp'];
    private const STATUSES = ['permanent' => 301, 'temp' => 302, 'seeother' => 303, 'gone' => 410];

    public static function status(string $word): ?int
    {
        return is_numeric($word) ? (int) $word : self::STATUSES[strtolower($word)] ?? null;
    }

    public static function apply(Directive $rule, Request $request): ?Answer
    {
        if (!in_array($rule->name, self::NAMES, true)) {
            return null;
        }
        $stated = self::status($rule->argument(0));
        [$from, $to] = array_slice($rule->arguments, $stated ? 1 : 0) + ['', ''];
        if ($rule->name === 'redirectmatch') {
            if (!$groups = $rule->match($from, $request->path)) {
                return null;
            }
            $to = preg_replace_callback('/\$(\d)/', static fn (array $n) => Answer::escape($groups[$n[1]] ?? ''), $to);
        } elseif ($request->path === $from || str_starts_with($request->path, rtrim($from, '/') . '/')) {
            $to .= Answer::escape(substr($request->path, strlen($from)));
        } else {
            return null;
        }
        $query = $request->variable('QUERY_STRING');
        $status = $stated ?? ($rule->name === 'redirectpermanent' ? 301 : 302);
        return new Answer($status, $query === '' || str_contains($to, '?') ? $to : "$to?$query");
    }
}
