package dev.trimaran.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Parameter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FieldTextTest {

  @Test
  void describesPrivateFieldsWithTheirTypes() {
    assertThat(FieldText.of(Map.of(7, new ImmutableInvoice("R1", 5, List.of("tea")))))
        .isEqualTo("Map[7: ImmutableInvoice(cents=Long(5), items=[\"tea\"], number=\"R1\")]");
  }

  @Test
  void showsTheOrderOfASetOnlyIfItIsSorted() {
    assertThat(FieldText.of(new LinkedHashSet<>(List.of(2, 1)))).isEqualTo("Set[1, 2]");
    assertThat(FieldText.of(new TreeSet<>(List.of(2, 1)).reversed())).isEqualTo("SortedSet[2, 1]");
  }

  @Test
  void aCopyWithoutParameterNamesHasTheSameDescription() {
    Object copy = ParameterNames.newInstanceWithout(ImmutableInvoice.class, "R1", 5, List.of());

    assertThat(FieldText.of(copy))
        .isEqualTo(FieldText.of(new ImmutableInvoice("R1", 5, List.of())));
    assertThat(copy.getClass().getConstructors()[0].getParameters())
        .extracting(Parameter::isNamePresent)
        .containsOnly(false);
    assertThat(ImmutableInvoice.class.getConstructors()[0].getParameters())
        .extracting(Parameter::isNamePresent)
        .containsOnly(true);
  }
}
