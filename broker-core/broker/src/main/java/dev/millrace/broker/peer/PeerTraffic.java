package dev.millrace.broker.peer;

import java.util.concurrent.atomic.LongAdder;

/** Counts requests to other nodes and their responses, with their bytes on the wire. Any thread. */
public record PeerTraffic(LongAdder requests, LongAdder bytesOut, LongAdder responses, LongAdder bytesIn) {

    public PeerTraffic() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }

    public void onRequest(int bytes) {
        requests.increment();
        bytesOut.add(bytes);
    }

    public void onResponse(int bytes) {
        responses.increment();
        bytesIn.add(bytes);
    }
}
