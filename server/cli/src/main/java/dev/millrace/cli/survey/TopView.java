package dev.millrace.cli.survey;

import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.console.cluster.Deadline;
import dev.millrace.server.TerminalText;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.ThreadUtils;
import org.jspecify.annotations.Nullable;

/** Shows frames on a terminal until the user quits. Another thread reads them, so a slow cluster never holds up the keys. */
public final class TopView {
    private static final String MEASURING = "still measuring";
    private static final long KEY_POLL_MS = 50;
    private static final long SIZE_POLL_MS = 1_000;

    /** The last frame, the time of its reading, and the error of a later reading. */
    private record Reading(
            @Nullable TopFrame frame, String time, @Nullable String error) {}

    private final LiveFrames frames;
    private final String address;
    private volatile Reading latest = new Reading(null, MEASURING, null);

    public TopView(LiveFrames frames, String address) {
        this.frames = frames;
        this.address = address;
    }

    public void show(PrintWriter out, Duration interval) throws InterruptedException {
        ScheduledExecutorService reader =
                Executors.newSingleThreadScheduledExecutor(ThreadUtils.createThreadFactory("top-reader", true));
        reader.scheduleWithFixedDelay(this::read, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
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
            reader.shutdownNow();
        }
    }

    private void read() {
        try {
            TopFrame frame = frames.next();
            String time = DateTimeFormatter.ofPattern("HH:mm:ss").format(LocalTime.now(ZoneId.systemDefault()));
            latest = new Reading(frame, frames.isComplete() ? time : time + ", " + MEASURING, null);
        } catch (RuntimeException e) {
            Reading before = latest;
            latest = new Reading(
                    before.frame(), before.time(), KnownSecrets.OF_PROCESS.hide(String.valueOf(e.getMessage())));
        }
    }

    private List<String> lines(Reading reading, Terminal.Size size) {
        int columns = size.columns() - 1; // The last column would be erased with the rest of the screen.
        List<String> lines = new ArrayList<>();
        lines.add(address + "   " + reading.time() + "   q quits");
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
