#include "ack.h"

#include "buf.h"
#include "channel.h"

void acknowledge_id(int64_t id, bool ok, const char *detail, const char *text) {
    struct buf ack = {0};
    buf_format(&ack, "{\"type\":\"ack\",\"id\":%lld,\"ok\":%s,\"detail\":\"%s\",\"message\":", (long long)id, ok ? "true" : "false",
               detail);
    buf_json_string(&ack, text);
    buf_text(&ack, "}");
    channel_send(&ack);
    buf_free(&ack);
}

void acknowledge(const struct json *message, bool ok, const char *detail, const char *text) {
    int64_t id;
    if (json_integer(json_member(message, "id"), 0, INT64_MAX, &id)) {
        acknowledge_id(id, ok, detail, text);
    }
}
