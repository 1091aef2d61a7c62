<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** The common conditions of If and ElseIf: comparisons of a variable with a string or a pattern, and -R, combined. */
final class Expression
{
    private const TOKEN
        = '~%\{[^}]+\}|\'[^\'%$\\\\]*\'|(?:/(?:\\\\.|[^/])*+/|m(\W).*?\1)i?|[=!][=\~]|&&|\|\||-?\w+|\S~';
    private const MAX_TOKENS = 1000;

    private function __construct(
        private array $tokens,
        private readonly Directive $section,
        private readonly ?Request $request,
    ) {
    }

    /** Returns whether an If, ElseIf or Else section applies, or null if it is none or has another kind of condition. */
    public static function applies(Directive $section, ?Request $request): ?bool
    {
        $applies = self::evaluate($section, $request);
        while ($applies !== null && $section->name !== '<if') {
            $section = $section->previous;
            $earlier = $section ? self::evaluate($section, $request) : null;
            $applies = $earlier === null ? null : $applies && !$earlier;
        }
        return $applies;
    }

    private static function evaluate(Directive $section, ?Request $request): ?bool
    {
        if ($section->name !== '<if' && $section->name !== '<elseif') {
            return $section->name === '<else' ?: null;
        }
        if (preg_match_all(self::TOKEN, $section->argument(0), $tokens) > self::MAX_TOKENS) {
            return null;
        }
        $expression = new self($tokens[0], $section, $request);
        try {
            $result = $expression->disjunction();
            return $expression->tokens ? null : $result;
        } catch (\UnexpectedValueException) {
            return null;
        }
    }

    private function disjunction(): bool
    {
        $result = $this->conjunction();
        return $this->accept('||', 'or') ? $this->disjunction() || $result : $result;
    }

    private function conjunction(): bool
    {
        $result = $this->term();
        return $this->accept('&&', 'and') ? $this->conjunction() && $result : $result;
    }

    private function term(): bool
    {
        if ($this->accept('!', 'not')) {
            return !$this->term();
        }
        if ($this->accept('(')) {
            $result = $this->disjunction();
            $this->expect('/^\)$/');
            return $result;
        }
        if ($this->accept('-R')) {
            $network = $this->expect("/^'(.+)'$/")[1];
            return (bool) $this->request?->comesFrom($network);
        }
        $name = $this->expect('/^%\{(.+)\}$/')[1];
        preg_match(Request::VARIABLES, $name) || throw new \UnexpectedValueException();
        $value = $this->request?->variable($name) ?? '';
        [, $sign, $kind] = $this->expect('/^([=!])([=~])$/');
        $operand = $this->expect($kind === '=' ? "/^'(.*)'$/" : '~^(?:/|m.)(.*)\W(i?)$~');
        $holds = $kind === '=' ? $value === $operand[1]
            : $this->section->match($operand[1], $value, (bool) $operand[2]);
        return (bool) $holds === ($sign === '=');
    }

    private function accept(string ...$tokens): bool
    {
        return in_array($this->tokens[0] ?? '', $tokens, true) && array_shift($this->tokens);
    }

    private function expect(string $pattern): array
    {
        $token = array_shift($this->tokens) ?? '';
        return preg_match($pattern, $token, $groups) ? $groups : throw new \UnexpectedValueException();
    }
}
