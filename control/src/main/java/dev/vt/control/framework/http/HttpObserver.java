package dev.vt.control.framework.http;

import java.time.Duration;

/**
 * Receives a notification for every response. Called on connection threads, so implementations should only update
 * metrics.
 */
public interface HttpObserver {
    HttpObserver NONE = new HttpObserver() {
        @Override
        public void answered(String method, String routeTemplate, int status) {}

        @Override
        public void took(String method, Duration time) {}
    };

    /**
     * @param method the endpoint's method, or {@code other}
     * @param routeTemplate the endpoint's path template, or {@code none}
     */
    void answered(String method, String routeTemplate, int status);

    /** Reports the duration of a request. Not called for streams. */
    void took(String method, Duration time);
}
