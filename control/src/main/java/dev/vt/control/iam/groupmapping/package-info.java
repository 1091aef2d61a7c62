/**
 * Group mappings, with which an org gives a role to everyone in a group of an identity provider. Each sign-in and each
 * recheck turns them into grants. No mapping makes an owner or an operator.
 */
@NullMarked
package dev.vt.control.iam.groupmapping;

import org.jspecify.annotations.NullMarked;
