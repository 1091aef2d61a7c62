/**
 * Groups (one per process type of an environment) and their instances: the events, the views, and what nodes and edges
 * read from them.
 *
 * <pre>
 * env.*, release.*, secret_bundle.* ──► groups, env_placement ──► GroupReader ──► compute.placement
 *                                                                                        │
 * agent ◄── NodePlans ◄── instances_desired ◄── instance.allocated, instance.desired_state_changed
 *   └──► Instances.report ──► instance.status_changed ──► instances_status, route_backends
 * </pre>
 *
 * <p>The desired state of an instance goes {@code running → draining → stopped}, and its reported status {@code
 * allocated → booting ⇄ ready → … → stopped}. {@code stopped} is final in both. An instance's workload is immutable:
 * {@code instance.allocated} contains or references all of its inputs.
 */
@NullMarked
package dev.vt.control.compute.instance;

import org.jspecify.annotations.NullMarked;
