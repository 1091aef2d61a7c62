<?php

declare(strict_types=1);

namespace Vt;

/** WordPress's object cache: the entries that this request has seen, in front of Redis. */
final class ObjectCache
{
    /** Plugins such as Query Monitor read these by WordPress's names. */
    public int $cache_hits = 0;
    public int $cache_misses = 0;

    /** @var array<string, array<int|string, mixed>> */
    private array $local = [];

    /** @var array<string, true> */
    private array $localOnlyGroups = [];

    /** @var array<string, true> */
    private array $globalGroups = [];

    /** In a network, each site has its own keys in the groups that are not global. */
    private string $sitePrefix = '';

    public function __construct(private readonly RedisStore $store)
    {
    }

    /** Returns the values that exist, by key. With $force, reads them from Redis again. */
    public function find(array $keys, string $group, bool $force): array
    {
        $this->local[$group] ??= [];
        $scoped = array_map(fn ($key) => $this->scoped($key, $group), $keys);
        $wanted = $force ? $scoped : array_filter($scoped, fn ($key) => !array_key_exists($key, $this->local[$group]));
        if ($wanted && $this->persists($group)) {
            $stored = $this->store->get($group, array_values($wanted));
            foreach ($wanted as $key) {
                unset($this->local[$group][$key]);
            }
            foreach ($stored as $key => $value) {
                $this->local[$group][$key] = $value;
            }
        }
        $found = [];
        foreach ($scoped as $index => $key) {
            if (array_key_exists($key, $this->local[$group])) {
                $found[$keys[$index]] = self::copy($this->local[$group][$key]);
            }
        }
        $this->cache_hits += count($found);
        $this->cache_misses += count($keys) - count($found);
        return $found;
    }

    /** $condition is as for RedisStore::set. */
    public function store(int|string $key, mixed $value, string $group, int $ttl, ?string $condition = null): bool
    {
        $key = $this->scoped($key, $group);
        $stored = $this->persists($group) ? $this->store->set($group, $key, $value, $ttl, $condition) : null;
        $stored ??= $condition === null || ($condition === 'xx') === array_key_exists($key, $this->local[$group] ?? []);
        if ($stored) {
            $this->local[$group][$key] = self::copy($value);
        }
        return $stored;
    }

    public function increment(int|string $key, int $offset, string $group): int|false
    {
        $key = $this->scoped($key, $group);
        $change = static fn (mixed $value): int => max(0, (is_numeric($value) ? (int) $value : 0) + $offset);
        $value = $this->persists($group) ? $this->store->update($group, $key, $change) : null;
        $value ??= array_key_exists($key, $this->local[$group] ?? []) ? $change($this->local[$group][$key]) : false;
        return $value === false ? false : $this->local[$group][$key] = $value;
    }

    public function remove(int|string $key, string $group): bool
    {
        $key = $this->scoped($key, $group);
        $existed = array_key_exists($key, $this->local[$group] ?? []);
        unset($this->local[$group][$key]);
        return ($this->persists($group) && $this->store->delete($group, $key)) || $existed;
    }

    public function flush(?string $group = null): bool
    {
        $this->local = $group === null ? [] : array_diff_key($this->local, [$group => true]);
        $this->store->flush($group);
        return true;
    }

    public function flushLocal(): bool
    {
        $this->local = [];
        return true;
    }

    public function keepLocal(array $groups): void
    {
        $this->localOnlyGroups += array_fill_keys($groups, true);
    }

    public function shareAcrossSites(array $groups): void
    {
        $this->globalGroups += array_fill_keys($groups, true);
    }

    public function switchToSite(int $id): void
    {
        $this->sitePrefix = "$id:";
    }

    private function scoped(int|string $key, string $group): int|string
    {
        return $this->sitePrefix === '' || isset($this->globalGroups[$group]) ? $key : $this->sitePrefix . $key;
    }

    private function persists(string $group): bool
    {
        return !isset($this->localOnlyGroups[$group]);
    }

    private static function copy(mixed $value): mixed
    {
        return is_object($value) ? clone $value : $value;
    }
}
