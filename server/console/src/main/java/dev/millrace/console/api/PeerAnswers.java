package dev.millrace.console.api;

import dev.millrace.console.ConsoleContext;
import dev.millrace.console.jobs.DetailsQuestion;
import dev.millrace.console.jobs.StoreQuestion;
import dev.millrace.console.jobs.SubTopologyQuestion;
import dev.millrace.console.peers.Peers;
import dev.millrace.console.peers.Question;
import dev.millrace.console.views.ViewQuestion;
import java.util.List;

/** Lists the questions that a worker answers for the consoles of the others. */
public final class PeerAnswers {

    private static final List<Class<? extends Question<?>>> KINDS =
            List.of(DetailsQuestion.class, StoreQuestion.class, SubTopologyQuestion.class, ViewQuestion.class);

    private PeerAnswers() {}

    public static String answer(ConsoleContext context, String request) {
        return new Peers(context).answer(request, KINDS);
    }
}
