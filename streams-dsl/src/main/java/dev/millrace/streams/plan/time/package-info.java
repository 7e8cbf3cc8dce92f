/** Describes event time: kinds of windows, and the rules for clocks and for the order of inputs. */
@Deterministic
package dev.millrace.streams.plan.time;

import dev.millrace.streams.purity.Deterministic;
