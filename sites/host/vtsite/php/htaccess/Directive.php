<?php

declare(strict_types=1);

namespace Vt\Htaccess;

/** A line of an .htaccess file, or a section with its content. The name is in lower case; a section's starts with "<". */
final class Directive
{
    /** @var list<Directive> */
    public array $children = [];
    /** For a section, the directive before it. */
    public ?Directive $previous = null;

    /** @param list<string> $arguments */
    public function __construct(
        public readonly string $name,
        public readonly array $arguments,
        public readonly string $file,
        public readonly int $line,
    ) {
    }

    public function argument(int $index): string
    {
        return $this->arguments[$index] ?? '';
    }

    public function keyword(int $index = 0): string
    {
        return strtolower($this->argument($index));
    }

    public function coversFile(Request $request): bool
    {
        if ($this->name !== '<files' && $this->name !== '<filesmatch') {
            return false;
        }
        $name = substr(strrchr($request->path, '/'), 1);
        return $this->name === '<files' && $this->argument(0) !== '~'
            ? fnmatch($this->argument(0), $name)
            : (bool) $this->match($this->argument($this->name === '<files' ? 1 : 0), $name);
    }

    /** A health check is exempt, because a condition singles out some visitors. */
    public function coversVisitor(Request $request): bool
    {
        return $this->children && !$request->isHealthCheck && Expression::applies($this, $request);
    }

    public function coversMethod(Request $request): bool
    {
        return str_starts_with($this->name, '<limit')
            && in_array($request->method(), $this->arguments, true) === ($this->name === '<limit');
    }

    /** Returns the groups of a match of one of this directive's regular expressions, or null. */
    public function match(string $pattern, string $subject, bool $ignoreCase = false): ?array
    {
        $matched = @preg_match("\x01$pattern\x01sD" . ($ignoreCase ? 'i' : ''), $subject, $groups);
        if ($matched === false) {
            throw new InvalidRules($this->file, "line $this->line has an invalid or too complex regular expression");
        }
        return $matched ? $groups : null;
    }
}
