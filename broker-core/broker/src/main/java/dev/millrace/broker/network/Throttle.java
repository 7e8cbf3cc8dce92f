package dev.millrace.broker.network;

import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.wire.ThrottleTime;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;

/**
 * Throttles a client over its quota: reports the throttle time in the response and reads nothing more from the
 * connection for that time (KIP-219). Connection's loop only.
 */
final class Throttle {

    private final Connection connection;
    private final ClientQuotas quotas;
    private boolean muted;

    Throttle(Connection connection, ClientQuotas quotas) {
        this.connection = connection;
        this.quotas = quotas;
    }

    /** Returns whether the connection must not be read. */
    boolean isMuted() {
        return muted;
    }

    /** Charges the request's time on the loop to the client's quota, and sets the throttle time in the response. */
    void onAnswer(InFlightRequest inFlight, ApiMessage answer) {
        AbstractRequest request = inFlight.request().body();
        if (request instanceof WriteTxnMarkersRequest
                || (request instanceof FetchRequest fetch && fetch.isFromFollower())) {
            return;
        }
        String clientId = inFlight.request().header().clientId();
        double percent = inFlight.busyNanos(System.nanoTime()) * 100.0 / TimeUnit.SECONDS.toNanos(1);
        int busyMs = quotas.use(
                ClientQuotas.Kind.REQUEST_PERCENTAGE,
                connection.peer().user(),
                clientId == null ? "" : clientId,
                percent,
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        int throttleMs = Math.max(busyMs, ThrottleTime.of(answer));
        if (throttleMs > 0) {
            ThrottleTime.set(answer, throttleMs);
            muted = true;
            connection.schedule(this::unmute, throttleMs, TimeUnit.MILLISECONDS);
        }
    }

    private void unmute() {
        muted = false;
        connection.resumeIfPaused();
    }
}
