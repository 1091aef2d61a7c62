package dev.vt.control.cluster.config.section;

import dev.vt.kernel.ByteSize;

/**
 * API limits.
 *
 * @param body the maximum size of a request body
 * @param pageItems the maximum number of items in a page of a list
 * @param eventPageItems the maximum number of events in a page
 * @param eventStreamsPerOrg the limit on open event streams per org
 * @param execPerInstance the limit on concurrent exec sessions per instance
 * @param execPerEnv the limit on concurrent exec sessions per environment
 * @param execGrantsPerHour the limit on new exec sessions per hour per org
 * @param readsPerMinute the rate limit on reads per org and caller
 * @param writesPerMinute the rate limit on writes per org and caller
 * @param signInsPerMinute the rate limit on sign-ins per IP address
 * @param tokensPerMinute the rate limit on token requests per service principal
 * @param logStreamsPerOrg the limit on open log streams per org
 * @param logStreamsPerToken the limit on open log streams per token
 */
public record LimitsSection(
        @Key(value = 1L << 20, min = 65536, max = 8L << 20) ByteSize body,

        @Key(value = 200, min = 50, max = 200) int pageItems,
        @Key(value = 1000, min = 100, max = 1000) int eventPageItems,
        @Key(value = 20, min = 1, max = 10000) int eventStreamsPerOrg,
        @Key(value = 2, min = 1, max = 100) int execPerInstance,
        @Key(value = 10, min = 1, max = 1000) int execPerEnv,
        @Key(value = 100, min = 1, max = 100000) int execGrantsPerHour,

        @Key(value = 1000, min = 10, max = 1000000) int readsPerMinute,

        @Key(value = 100, min = 1, max = 1000000) int writesPerMinute,

        @Key(value = 10, min = 1, max = 10000) int signInsPerMinute,

        @Key(value = 30, min = 1, max = 10000) int tokensPerMinute,

        @Key(value = 20, min = 1, max = 10000) int logStreamsPerOrg,

        @Key(value = 10, min = 1, max = 10000) int logStreamsPerToken) {}
