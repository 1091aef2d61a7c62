"""Moves a site to another host, and recovers it there after its host was lost.

The server's log decides which host has a site. A copy on any other host is paused, so at most one copy accepts writes.
"""
