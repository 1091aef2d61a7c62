package dev.vt.control.framework.http;

/** Size limits for requests, read again for each request. Thread-safe. */
public interface HttpLimits {
    HttpLimits DEFAULT = new HttpLimits() {
        @Override
        public int bodyBytes() {
            return Endpoint.DEFAULT_MAX_BODY;
        }

        @Override
        public int pageItems() {
            return PageRequest.MAX_LIMIT;
        }
    };

    /** The maximum body size for endpoints that have no limit of their own. */
    int bodyBytes();

    /** The maximum number of items on a list page, 1 to 200. */
    int pageItems();
}
