<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** Reads an .htaccess file as Apache 2.4 with its usual modules does. */
final class Parser
{
    private const MAX_BYTES = 1 << 20;
    private const MAX_DEPTH = 16;
    private const MODULES = '/^(mod_)?(rewrite|alias|auth[nz]?_\w+|access_compat|setenvif|env|headers|expires|deflate'
        . '|filter|mime|dir|autoindex|version|php[78]?)(\.c|_module)$/';
    private const WORD = '/(?|"((?:\\\\.|[^"])*+)"|\'([^\']*+)\'|((?:\\\\ |\S)++))/';

    /** @return list<Directive> */
    public static function read(string $file): array
    {
        $text = @file_get_contents($file, length: self::MAX_BYTES + 1);
        if ($text === false || strlen($text) > self::MAX_BYTES) {
            throw new InvalidRules($file, 'it is not readable, or larger than 1 MiB');
        }
        return self::parse($text, $file);
    }

    /** @return list<Directive> */
    public static function parse(string $text, string $file): array
    {
        if (preg_match('/[\x00-\x08\x1b]/', $text)) {
            throw new InvalidRules($file, 'it is not plain text; save it as UTF-8');
        }
        $open = [new Directive('', [], $file, 0)];
        foreach (self::lines($text) as $number => $line) {
            preg_match_all(self::WORD, $line[0] === '<' ? preg_replace('/>[^>]*$/', '', $line) : $line, $words);
            $name = strtolower($words[1][0] ?? throw new InvalidRules($file, "line $number is too long"));
            $directive = new Directive($name, array_slice($words[1], 1), $file, $number);
            if (str_starts_with($name, '</')) {
                $section = array_pop($open);
                if ($section->name !== '<' . substr($name, 2)) {
                    throw new InvalidRules($file, "line $number closes a section that is not open");
                }
                $section->previous = end(end($open)->children) ?: null;
                array_push(end($open)->children, ...self::resolve($section));
            } elseif (!str_starts_with($name, '<')) {
                end($open)->children[] = $directive;
            } elseif (array_push($open, $directive) > self::MAX_DEPTH) {
                throw new InvalidRules($file, "line $number is nested too deeply");
            }
        }
        if (count($open) > 1) {
            throw new InvalidRules($file, 'the section in line ' . end($open)->line . ' is not closed');
        }
        return $open[0]->children;
    }

    /** Joins continued lines, and skips comments. Rules that were pasted from a web page have no-break spaces. */
    private static function lines(string $text): \Generator
    {
        $pending = '';
        foreach (preg_split('/\r\n?|\n/', str_replace(["\u{FEFF}", "\u{A0}"], ' ', $text) . "\n") as $index => $line) {
            if (str_ends_with($line, '\\')) {
                $pending .= substr($line, 0, -1);
                continue;
            }
            [$line, $pending] = [trim($pending . $line), ''];
            if ($line !== '' && $line[0] !== '#') {
                yield $index + 1 => $line;
            }
        }
    }

    /** Replaces a section whose condition is the same for all requests with its content, or with nothing. */
    private static function resolve(Directive $section): array
    {
        $condition = implode('', $section->arguments);
        if ($section->name === '<ifmodule') {
            $holds = (bool) preg_match(self::MODULES, ltrim($condition, '!'));
        } elseif ($section->name === '<ifversion' && preg_match('/^!?([<>=]=?)([\d.]+)$/', $condition, $parts)) {
            $holds = version_compare('2.4.62', $parts[2], $parts[1]);
        } else {
            return [$section];
        }
        return $holds !== str_starts_with($condition, '!') ? $section->children : [];
    }
}
