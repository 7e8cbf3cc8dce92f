package dev.millrace.connector.jdbc.definition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class OmissionsTest implements WarningListener {
    private final List<String> notes = new ArrayList<>();

    @Override
    public void onRaised(Problem warning, Logger log) {
        throw new AssertionError(warning);
    }

    @Override
    public void onNoted(Problem note, Logger log) {
        notes.add(note.toString());
    }

    @AfterEach
    void stopListening() {
        OF_THREAD.remove();
    }

    @Test
    void a_definition_that_is_read_again_renews_the_note_only_for_a_new_omission() {
        OF_THREAD.set(this);
        var omissions = new Omissions();

        for (List<String> checks : List.of(List.of("a", "b"), List.of("a", "b"), List.of("a", "b", "c"))) {
            checks.forEach(name -> omissions.add("check", name));
            omissions.report("Left out:");
        }

        assertThat(notes).containsExactly("Left out:\ncheck a, b", "Left out:\ncheck a, b, c");
    }
}
