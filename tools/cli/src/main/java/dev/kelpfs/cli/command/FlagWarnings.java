package dev.kelpfs.cli.command;

import dev.kelpfs.flags.FeatureStatus;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import java.util.ArrayList;
import java.util.List;

/** Warns about or rejects flags that are set but have no effect yet. */
public final class FlagWarnings {
    private FlagWarnings() {}

    /**
     * Returns one warning per flag that is set but has no effect.
     *
     * @throws StartException if a flag enables a safety or security feature that is not supported yet
     */
    public static List<String> of(FlagValues flags) throws StartException {
        List<String> notices = new ArrayList<>();
        for (Flag flag : flags.changed()) {
            switch (flag.support()) {
                case FeatureStatus.Supported _ -> {}
                case FeatureStatus.Ignored(var feature) ->
                    notices.add("-" + flag.name() + " has no effect yet: this release has no " + feature);
                case FeatureStatus.Unneeded(var reason) -> notices.add("-" + flag.name() + " has no effect: " + reason);
                case FeatureStatus.Rejected(var feature) ->
                    throw new StartException("-" + flag.name() + " is set, but this release has no " + feature
                            + "; refusing to start without it");
            }
        }
        return notices;
    }
}
