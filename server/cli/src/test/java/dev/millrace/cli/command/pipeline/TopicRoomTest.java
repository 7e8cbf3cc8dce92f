package dev.millrace.cli.command.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicRoomTest {

    @Test
    void topics_need_twice_their_size() {
        Path data = Path.of("data");

        assertThat(new TopicRoom(5_000_000_000L, 10_000_000_000L, data).shortage())
                .isEmpty();
        assertThat(new TopicRoom(6_000_000_000L, 10_000_000_000L, data)
                        .shortage()
                        .orElseThrow()
                        .toString())
                .contains("may take 6", "the disk of data has 10", "take a larger disk");
    }

    @Test
    void a_folder_that_is_still_missing_has_the_room_of_its_parent(@TempDir Path folder) {
        assertThat(TopicRoom.in(folder.resolve("data/shop"), 1).freeBytes()).isPositive();
    }
}
