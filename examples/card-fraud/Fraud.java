import dev.millrace.streams.*;
import dev.millrace.streams.kstream.*;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;

/** Raises an alert for each burst: four or more payments of a card, each at most two minutes after the one before. */
public class Fraud implements Job {

    static final int PAYMENTS_MIN = 4;
    static final Duration GAP = Duration.ofMinutes(2);
    /** The time by which a payment may arrive late, or a second time. */
    static final Duration DELAY = Duration.ofMinutes(5);

    record Payment(String id, String card, BigDecimal amount, Instant paidAt) {}

    record Burst(int payments, BigDecimal amount) {
        Burst plus(Burst other) {
            return new Burst(payments + other.payments, amount.add(other.amount));
        }
    }

    record Alert(String card, Instant first, Instant last, int payments, BigDecimal amount) {}

    @Override
    public Topology build(JobContext context) {
        var builder = new StreamsBuilder();
        builder.stream("payments", Payment.class, Payment::paidAt)
                .deduplicate((key, payment) -> payment.id(), DELAY)
                .map((key, payment) -> KeyValue.pair(payment.card(), new Burst(1, payment.amount())))
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(GAP, DELAY))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(Burst::plus)
                .toStream()
                .filter((session, burst) -> burst.payments() >= PAYMENTS_MIN)
                .map((session, burst) -> KeyValue.pair(session.key(), alert(session, burst)))
                .to("alerts");
        return builder.build();
    }

    static Alert alert(Windowed<String> session, Burst burst) {
        var window = session.window();
        return new Alert(session.key(), window.startTime(), window.endTime(), burst.payments(), burst.amount());
    }
}
