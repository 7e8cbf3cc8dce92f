package dev.millrace.cli.survey;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.server.TerminalText;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.KafkaThread;
import org.jspecify.annotations.Nullable;

/** Shows frames on a terminal until the user quits. Another thread reads them, so a slow cluster never holds up the keys. */
public final class TopView {
    /** The pause after an incomplete frame. */
    private static final Duration MEASURING_PAUSE = Duration.ofMillis(500);

    private static final long KEY_POLL_MS = 50;
    private static final long SIZE_POLL_MS = 1_000;

    /** The last frame, the time of its reading, its notes, and the error of a later reading. */
    private record Reading(
            @Nullable TopFrame frame,
            String time,
            List<String> notes,
            @Nullable String error) {}

    private final LiveFrames frames;
    private final String address;
    private volatile Reading latest = new Reading(null, "", List.of("measuring"), null);

    public TopView(LiveFrames frames, String address) {
        this.frames = frames;
        this.address = address;
    }

    public void show(PrintWriter out, Duration interval) throws InterruptedException {
        Thread reader = KafkaThread.daemon("top-reader", () -> readRepeatedly(interval));
        reader.start();
        try (var terminal = new Terminal(out)) {
            Reading drawn = null;
            Deadline redraw = Deadline.after(Duration.ZERO);
            while (!terminal.wantsToQuit()) {
                Reading reading = latest;
                if (!reading.equals(drawn) || redraw.hasPassed()) {
                    terminal.draw(lines(reading, terminal.size()));
                    drawn = reading;
                    redraw = Deadline.after(Duration.ofMillis(SIZE_POLL_MS));
                }
                Thread.sleep(KEY_POLL_MS);
            }
        } finally {
            reader.interrupt();
        }
    }

    private void readRepeatedly(Duration interval) {
        try {
            while (true) {
                read();
                Thread.sleep((frames.isComplete() ? interval : MEASURING_PAUSE).toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The view has ended.
        }
    }

    private void read() {
        try {
            TopFrame frame = frames.next();
            String time = DateTimeFormatter.ofPattern("HH:mm:ss").format(LocalTime.now(ZoneId.systemDefault()));
            latest = new Reading(frame, time, frames.notes(), null);
        } catch (RuntimeException e) {
            Reading before = latest;
            latest = new Reading(
                    before.frame(),
                    before.time(),
                    before.notes(),
                    KnownSecrets.OF_PROCESS.hide(String.valueOf(e.getMessage())));
        }
    }

    private List<String> lines(Reading reading, Terminal.Size size) {
        int columns = size.columns() - 1; // The last column would be erased with the rest of the screen.
        List<String> lines = new ArrayList<>();
        lines.add(address + "   " + reading.time() + "   q quits");
        lines.addAll(reading.notes());
        if (reading.error() != null) {
            lines.add("error: " + reading.error());
        }
        if (reading.frame() != null) {
            lines.addAll(reading.frame().lines(columns, size.rows() - lines.size()));
        }
        return lines.stream()
                .limit(size.rows())
                .map(line -> TerminalText.clip(TerminalText.line(line), columns))
                .toList();
    }
}
