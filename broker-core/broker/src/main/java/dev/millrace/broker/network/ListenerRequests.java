package dev.millrace.broker.network;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.protocol.ApiKeys;

/** Owns the request counters of one listener. An API gets its counter with its first request. Any thread. */
final class ListenerRequests {

    private final String listener;
    private final Map<ApiKeys, RequestCounter> counters = new ConcurrentHashMap<>();

    ListenerRequests(String listener) {
        this.listener = listener;
    }

    RequestCounter of(ApiKeys key) {
        RequestCounter counter = counters.get(key);
        return counter != null ? counter : counters.computeIfAbsent(key, api -> new RequestCounter(listener, api.name));
    }

    Collection<RequestCounter> all() {
        return counters.values();
    }
}
