<?php

// The functions of an object cache drop-in. WordPress adds those for setting and deleting several keys.
// The parameters have no types, because plugins pass whatever WordPress's own cache tolerates.

function wp_cache_init()
{
    $GLOBALS['wp_object_cache'] = new Vt\ObjectCache(new Vt\RedisStore(VT_REDIS_USER, VT_REDIS_PASSWORD));
    wp_cache_switch_to_blog(get_current_blog_id());
}

function vt_cache_group($group): string
{
    return (string) ($group ?: 'default');
}

function wp_cache_get($key, $group = '', $force = false, &$found = null)
{
    $values = $GLOBALS['wp_object_cache']->find([(string) $key], vt_cache_group($group), (bool) $force);
    $found = $values !== [];
    return $found ? reset($values) : false;
}

function wp_cache_get_multiple($keys, $group = '', $force = false)
{
    $keys = array_map(strval(...), $keys);
    $values = $GLOBALS['wp_object_cache']->find($keys, vt_cache_group($group), (bool) $force);
    return array_replace(array_fill_keys($keys, false), $values);
}

function wp_cache_set($key, $data, $group = '', $expire = 0)
{
    return $GLOBALS['wp_object_cache']->store((string) $key, $data, vt_cache_group($group), (int) $expire);
}

function wp_cache_add($key, $data, $group = '', $expire = 0)
{
    return !wp_suspend_cache_addition()
        && $GLOBALS['wp_object_cache']->store((string) $key, $data, vt_cache_group($group), (int) $expire, 'nx');
}

function wp_cache_replace($key, $data, $group = '', $expire = 0)
{
    return $GLOBALS['wp_object_cache']->store((string) $key, $data, vt_cache_group($group), (int) $expire, 'xx');
}

function wp_cache_incr($key, $offset = 1, $group = '')
{
    return $GLOBALS['wp_object_cache']->increment((string) $key, (int) $offset, vt_cache_group($group));
}

function wp_cache_decr($key, $offset = 1, $group = '')
{
    return wp_cache_incr($key, -(int) $offset, $group);
}

function wp_cache_delete($key, $group = '')
{
    return $GLOBALS['wp_object_cache']->remove((string) $key, vt_cache_group($group));
}

function wp_cache_flush()
{
    return $GLOBALS['wp_object_cache']->flush();
}

function wp_cache_flush_group($group)
{
    return $GLOBALS['wp_object_cache']->flush(vt_cache_group($group));
}

function wp_cache_flush_runtime()
{
    return $GLOBALS['wp_object_cache']->flushLocal();
}

function wp_cache_supports($feature)
{
    return in_array($feature, ['get_multiple', 'flush_runtime', 'flush_group'], true);
}

function wp_cache_add_non_persistent_groups($groups)
{
    $GLOBALS['wp_object_cache']->keepLocal((array) $groups);
}

function wp_cache_add_global_groups($groups)
{
    $GLOBALS['wp_object_cache']->shareAcrossSites((array) $groups);
}

function wp_cache_switch_to_blog($blog_id)
{
    if (is_multisite()) {
        $GLOBALS['wp_object_cache']->switchToSite((int) $blog_id);
    }
}

function wp_cache_close()
{
    return true;
}
