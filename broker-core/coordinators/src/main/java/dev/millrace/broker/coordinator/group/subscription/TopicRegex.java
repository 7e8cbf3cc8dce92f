package dev.millrace.broker.coordinator.group.subscription;

import com.google.re2j.PatternSyntaxException;
import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.regex.ClientRegex;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.InvalidRegularExpression;

/** A regular expression for topic names. */
public record TopicRegex(ClientRegex regex) {

    /** @throws InvalidRegularExpression if the expression is invalid or too large */
    public static TopicRegex compile(String regex) {
        try {
            return new TopicRegex(ClientRegex.compile(regex));
        } catch (PatternSyntaxException e) {
            throw new InvalidRegularExpression(
                    "The regular expression " + regex + " can't be read: " + e.getDescription() + ".");
        }
    }

    public boolean matches(String topic) {
        return regex.matches(topic);
    }

    public SortedSet<String> matches(Collection<ClusterTopics.Topic> topics, Predicate<String> describable) {
        SortedSet<String> matched = new TreeSet<>();
        for (ClusterTopics.Topic topic : topics) {
            if (matches(topic.name()) && describable.test(topic.name())) {
                matched.add(topic.name());
            }
        }
        return Collections.unmodifiableSortedSet(matched);
    }
}
