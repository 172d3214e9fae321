package dev.trimaran.linearizability;

import java.util.List;

/** Builds a readable explanation of why a history is not linearizable. */
final class Explanation {

  private static final int MAX_LISTED_CALLS = 8;

  private Explanation() {}

  static String subject(Object key) {
    return key.equals("") ? "the history" : "the history of key " + key;
  }

  static <S, O, R> String of(
      Specification<S, O, R> specification,
      Object key,
      List<Call<O, R>> order,
      S state,
      List<Call<O, R>> stuck) {
    StringBuilder text = new StringBuilder("No order of the calls explains " + subject(key) + ".");
    int omitted = Math.max(0, order.size() - MAX_LISTED_CALLS);
    if (order.isEmpty()) {
      text.append("\nIn the initial state ").append(state);
    } else {
      text.append("\nThe longest valid order is:");
      if (omitted > 0) {
        text.append("\n  (earlier calls: ").append(omitted).append(')');
      }
      order.subList(omitted, order.size()).forEach(call -> text.append("\n  ").append(call));
      text.append("\nIn the resulting state ").append(state);
    }
    text.append(", none of these calls can come next:");
    for (Call<O, R> call : stuck.subList(0, Math.min(MAX_LISTED_CALLS, stuck.size()))) {
      text.append("\n  ").append(call);
      if (specification instanceof Model<S, O, R> model && model.after(state, call) == null) {
        text.append(", but the model returns ");
        text.append(Call.format(model.apply(state, call.operation()).result()));
      }
    }
    if (stuck.size() > MAX_LISTED_CALLS) {
      text.append("\n  (further calls: ").append(stuck.size() - MAX_LISTED_CALLS).append(')');
    }
    return text.toString();
  }
}
