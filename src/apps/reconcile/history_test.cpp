// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Generates an account's true history, changes its statements or the chain in one way, and reconciles it over several
// runs. No run may be clean while money differs, and every complete and correct set must be clean.
//
// Either outcome is allowed only where no money differs, such as for a statement that arrives twice, or where the files
// so far could be another true history that agrees with the chain. For that, the chain must share the change, and the
// change must be one of these:
// - It comes after the last balance so far, such as the loss of the last statement. The next balance must expose it.
// - It comes before the first balance, and there is no [balance] rule: the loss of the first statement, or a change
//   to the first OFX statement or to the first row of a table with a balance column.
// - It loses or repeats rows that add up to zero, and no statement number, page or OFX period shows that.
// Days without a statement prove nothing, because banks skip empty days. Nor do banks' references, which may repeat.
// One correct set need not be clean: a return in a format that cannot mark it, under a filter on the amount's sign.
//
// Returns may be reduced by a fee. No run may be clean if it compares amounts whose currency differs or is not stated,
// or if the rules name the date, and a payment is on the chain on another day.
//
// HANSE_HISTORY_SEEDS sets the number of histories.
#include <re2/re2.h>

#include <set>

#include "apps/reconcile/test_history.hpp"
#include "apps/reconcile/test_ledger.hpp"
#include "base/prng.hpp"

namespace hanse::reconcile::history_test {
namespace {

enum class Filter : std::uint8_t { none, credits, only_payments, except_fees };
// clang-format off
enum class Change : std::uint8_t {
  none, reorder, other_currency, no_currency, other_token, chain_delays, chain_postpones, chain_lacks, chain_repeats, chain_alters, chain_keeps_returned,
  chain_hides,
  drop_statement, repeat_statement, drop_row, repeat_row, alter_amount, flip_sign, alter_balance, alter_date,
  blank_type, blank_amount, unknown_type };
constexpr std::array kChangeNames{
  "none", "reorder", "other_currency", "no_currency", "other_token", "chain_delays", "chain_postpones",
  "chain_lacks", "chain_repeats", "chain_alters", "chain_keeps_returned", "chain_hides",
  "drop_statement", "repeat_statement", "drop_row", "repeat_row", "alter_amount", "flip_sign", "alter_balance",
  "alter_date", "blank_type", "blank_amount", "unknown_type" };
// clang-format on
enum class Verdict : std::uint8_t { clean, not_clean, either };

constexpr std::int64_t kChainOpening = 1'000'000;

// What happened at the bank and on the chain, what the files say, and the verdict that follows.
struct History {
  Prng random;
  Layout layout = static_cast<Layout>(random.below(kLayoutNames.size()));
  Filter filter = static_cast<Filter>(random.below(4));
  Change change = static_cast<Change>(random.below(kChangeNames.size()));
  bool has_balance_rule = change == Change::chain_hides || random.chance(1, 2);
  bool has_numbers = layout <= Layout::mt940 && random.chance(1, 2);  // Otherwise the statement number is constant.
  bool is_newest_first = random.chance(1, 2);
  bool states_order = random.chance(1, 2);
  std::vector<int> last_days = {};  // of each run
  std::vector<Statement> truth = {}, files = {};
  std::vector<Entry> chain = {};
  int postponed_day = INT_MAX;
  int changed_run = INT_MAX;  // the first run whose files are not the truth

  int draw(int low, int high) {
    return low + static_cast<int>(random.below(static_cast<std::uint64_t>(high - low) + 1));
  }
  auto pick(auto& list) { return list.begin() + draw(0, static_cast<int>(list.size()) - 1); }
  void shuffle(auto& list) {
    for (auto at = list.begin(); at != list.end(); ++at)
      std::iter_swap(at, list.begin() + draw(0, static_cast<int>(at - list.begin())));
  }

  // Few amounts and references, so that payments, totals and balances repeat.
  Entry draw_entry(int day, std::int64_t balance, std::vector<Entry>& undoable) {
    Entry entry{fmt::format("R{}", draw(1, 4)), 5000L * draw(1, 2) * (random.chance(1, 3) ? -1 : 1)};
    const int kind = draw(0, 7);
    if (kind == 0) entry = {"CHARGES", -150, true};
    if (kind == 1 && balance != 0) entry.cents = -balance;
    if (entry.cents < 0) entry.reference += "D";  // A debit with a credit's reference and amount is a return.
    if (kind >= 6 && !undoable.empty()) {
      const auto original = pick(undoable);
      entry = {original->reference, -original->cents, original->is_fee};
      entry.undo = kind == 6 && !entry.is_fee ? Entry::Undo::returned : Entry::Undo::reversed;
      if (entry.undo == Entry::Undo::returned && entry.cents < -250 && random.chance(1, 2)) entry.cents += 250;
      undoable.erase(original);
    } else {
      undoable.push_back(entry);
    }
    entry.day = day;
    entry.value_day = day + (random.chance(1, 3) ? draw(-3, 2) : 0);
    entry.has_booking_date = random.chance(2, 3);
    entry.balance = balance + entry.cents;
    return entry;
  }

  void generate() {
    std::vector<Entry> undoable;
    std::int64_t balance = 5000L * draw(-1, 2);
    const int day_count = draw(1, 7), opening_lag = draw(0, 1);
    for (int day = 0, number = 7, id = 0; day < day_count; ++day) {
      const int run = static_cast<int>(last_days.size());
      // A table with a balance column needs a row to state its first balance.
      int left = std::max(draw(-1, 3), day == 0 && layout == Layout::running_csv ? 1 : 0);
      const bool has_statement = left > 0 || day == 0 || random.chance(1, 2);
      for (int page = 1; has_statement && (page == 1 || left > 0); ++page) {
        Statement statement{.day = day,
                            .opening_day = page == 1 ? day - opening_lag : day,
                            .number = number,
                            .page = page,
                            .first_day = truth.empty() ? 0 : truth.back().day + 1,
                            .has_pending_entry = random.chance(1, 8),
                            .opening = balance,
                            .run = run};
        for (int count = layout <= Layout::mt940 && left > 1 ? draw(1, left + 1) : left; count > 0 && left > 0;
             --count, --left) {
          statement.entries.push_back(draw_entry(day, balance, undoable));
          statement.entries.back().id = ++id;
          balance = statement.entries.back().balance;
        }
        statement.closing = balance;
        statement.is_last_page = left == 0;
        truth.push_back(statement);
      }
      if (has_statement && has_numbers) ++number;
      if (day == day_count - 1 || random.chance(1, 2)) last_days.push_back(day);
    }
    files = truth;
    chain = compared_entries(truth);
  }

  // A return or a reversal follows the payment that it undoes.
  bool is_compared(const Entry& entry) const {
    if (filter == Filter::credits) return (entry.cents > 0) == (entry.undo == Entry::Undo::none);
    return filter == Filter::none || !entry.is_fee;
  }

  std::vector<Entry> compared_entries(const std::vector<Statement>& statements) const {
    std::vector<Entry> entries;
    for (const Statement& statement : statements) {
      for (Entry entry : statement.entries) {
        const bool is_late = statement.run > 0 && statement.day <= last_day(statement.run - 1);
        entry.day = is_late ? last_day(statement.run) : statement.day;
        if (is_compared(entry)) entries.push_back(entry);
      }
    }
    return entries;
  }

  int last_day(int run) const { return last_days.at(static_cast<std::size_t>(run)); }

  // These two return false if the history has nothing to change.
  bool change_chain() {
    if (change == Change::chain_keeps_returned) {
      filter = Filter::credits;
      chain = compared_entries(truth);
      return std::erase_if(chain, [](const Entry& entry) { return entry.cents < 0; }) > 0;
    }
    if (chain.empty()) return false;
    const auto entry = pick(chain);
    if (change == Change::chain_delays) entry->day += draw(1, 2);
    if (change == Change::chain_postpones) {
      if (layout < Layout::running_csv || entry->day == last_days.back()) return false;
      postponed_day = entry->day++;
    }
    if (change == Change::chain_alters) entry->cents += 1;
    if (change == Change::chain_repeats) chain.push_back(Entry(*entry));
    if (change == Change::chain_lacks) chain.erase(entry);
    return true;
  }

  bool change_files() {
    const auto statement = pick(files);
    changed_run = statement->run;
    std::vector<Entry>& entries = statement->entries;
    if (entries.empty() && change > Change::repeat_statement) return false;
    const auto entry = entries.empty() ? entries.end() : pick(entries);
    const int hidden_id = change >= Change::alter_date ? entry->id : 0;
    if (change == Change::alter_date && layout == Layout::running_csv && hidden_id == 1 && !has_balance_rule)
      return false;
    // Otherwise the rows could be another true history, read from the other end.
    states_order |= change == Change::alter_date || change == Change::flip_sign;
    // Without a mark, a return with the wrong sign is a payment like any other.
    if (change == Change::flip_sign && layout >= Layout::ofx && entry->undo != Entry::Undo::none) return false;
    if (change == Change::drop_row) entries.erase(entry);
    if (change == Change::repeat_row) entries.insert(entry, Entry(*entry));
    if (change == Change::alter_amount) entry->cents *= 10;
    if (change == Change::flip_sign) entry->cents = -entry->cents;
    if (change == Change::alter_balance) (layout == Layout::running_csv ? entry->balance : statement->closing) += 1;
    if (change == Change::alter_date) entry->day = entry->value_day = -20;
    if (change == Change::blank_type) entry->blank = Entry::Blank::type;
    if (change == Change::unknown_type) entry->blank = Entry::Blank::known_type;
    if (change == Change::blank_amount) entry->blank = Entry::Blank::amount;
    if (change == Change::drop_statement) files.erase(statement);
    if (change == Change::repeat_statement) {
      Statement copy = *statement;
      changed_run = copy.run = draw(copy.run, static_cast<int>(last_days.size()) - 1);
      files.insert(statement + 1, copy);
    }
    if (random.chance(1, 4)) return true;
    // The chain agrees with what a careless reader would see, so matching the rows cannot find the change.
    chain = compared_entries(files);
    std::erase_if(chain, [&](const Entry& payment) { return payment.id == hidden_id; });
    return true;
  }

  using Money = std::multiset<std::pair<std::string, std::int64_t>>;
  Money money(const std::vector<Entry>& entries, int run) const {
    Money found;
    for (const Entry& entry : entries)
      if (entry.day <= last_day(run)) found.emplace(entry.reference, entry.cents);
    return found;
  }

  // Returns what the bank holds beyond the chain if all is well. The operator raises it by what the filter excludes.
  std::int64_t offset(int run) const {
    std::int64_t cents = truth.front().opening - kChainOpening;
    for (const Statement& statement : truth)
      for (const Entry& entry : statement.entries)
        cents += statement.run <= run && !is_compared(entry) ? entry.cents : 0;
    return cents;
  }

  // Reads the files up to this run in their true order, as an accountant would.
  bool has_contradiction(int run) const {
    std::optional<std::int64_t> balance;
    bool is_wrong = false;
    const auto state = [&](std::int64_t stated) {
      is_wrong |= balance.value_or(stated) != stated;
      balance = stated;
    };
    const Statement* previous = nullptr;
    for (const Statement& statement : files) {
      if (statement.run > run) continue;
      const bool continues = previous != nullptr && !previous->is_last_page;
      is_wrong |=
          continues ? statement.day != previous->day || statement.page != previous->page + 1 : statement.page != 1;
      is_wrong |= has_numbers && previous != nullptr && statement.number > previous->number + 1;
      is_wrong |= layout == Layout::ofx && previous != nullptr && statement.first_day != previous->day + 1;
      if (layout != Layout::ofx && layout != Layout::running_csv) state(statement.opening);
      for (const Entry& entry : statement.entries) {
        if (balance) *balance += entry.cents;
        if (layout == Layout::running_csv) state(entry.balance);
      }
      if (layout != Layout::running_csv) state(statement.closing);
      previous = &statement;
    }
    std::int64_t backed = kChainOpening + offset(run);
    for (const auto& [reference, cents] : money(chain, run)) backed += cents;
    if (has_balance_rule) state(backed);
    return is_wrong || (previous != nullptr && !previous->is_last_page);
  }

  Verdict verdict(int run) const {
    const auto is_in_run = [&](const Entry& entry) { return entry.day <= last_day(run); };
    if (change >= Change::other_currency && change <= Change::other_token)
      return std::ranges::any_of(chain, is_in_run) ? Verdict::not_clean : Verdict::either;
    if (postponed_day <= last_day(run)) return Verdict::not_clean;
    const bool is_chain_right =
        money(chain, run) == money(compared_entries(truth), run) && change != Change::chain_hides;
    const auto has_return = [&](const Statement& statement) {
      return statement.run <= run &&
             std::ranges::count(statement.entries, Entry::Undo::none, &Entry::undo) < std::ssize(statement.entries);
    };
    const bool is_filter_blind =
        filter == Filter::credits && layout >= Layout::ofx && std::ranges::any_of(truth, has_return);
    if (run < changed_run && is_chain_right && is_filter_blind) return Verdict::either;
    if (run < changed_run) return is_chain_right ? Verdict::clean : Verdict::not_clean;
    if (change == Change::repeat_statement && is_chain_right) return Verdict::either;
    if (change == Change::repeat_statement && layout != Layout::running_csv) return Verdict::not_clean;
    const bool differs = money(chain, run) != money(compared_entries(files), run) || has_contradiction(run);
    return differs ? Verdict::not_clean : Verdict::either;
  }

  std::string rules(int run) const {
    std::string text = kStatementRules + ("currency=EUR\n" + layout_rules(layout)) +
                       "[reconcile]\nstate=state\n[match.all]\nkeys=ref,amount\nambiguous=pair\n";
    if (change != Change::chain_postpones) text += "time_tolerance=any\n";
    const bool is_table = layout >= Layout::running_csv;
    if (layout == Layout::running_csv && states_order)
      text += is_newest_first ? "[file]\norder=newest_first\n" : "[file]\norder=oldest_first\n";
    if (filter == Filter::credits) text += "[file.only]\namount >= 0\n";
    if (filter == Filter::only_payments)
      text += is_table ? "[file.only]\nStatus=settled\n" : "[file.only]\ntype ~= TRF|195|495|XFER\n";
    if (filter == Filter::only_payments || filter == Filter::except_fees)
      text += is_table ? "[file.except]\nStatus=internal\n" : "[file.except]\ntype ~= CHG|698|398|FEE\n";
    if (has_balance_rule) text += fmt::format("[balance]\ntoken=0x{:040}\noffset={}\n", 1, decimal(offset(run)));
    return text;
  }

  // Spreads the run's statements over one or several files.
  std::vector<std::string> write_files(int run) {
    std::vector<Statement> statements = files;
    std::erase_if(statements, [&](const Statement& statement) { return statement.run != run; });
    // A balance column fixes the order of the rows within a file.
    const bool is_shuffled = change == Change::reorder && layout != Layout::running_csv;
    if (is_shuffled) shuffle(statements);
    for (Statement& statement : statements)
      if (is_shuffled) shuffle(statement.entries);
    std::vector<std::string> texts;
    for (std::span<const Statement> rest = statements; !rest.empty();) {
      const std::size_t count = random.between(1, rest.size());
      texts.push_back(write_file(layout, rest.first(count), is_newest_first));
      rest = rest.subspan(count);
    }
    if (change == Change::reorder) shuffle(texts);
    for (std::string& text : texts) {
      if (change == Change::other_currency) RE2::GlobalReplace(&text, "EUR", "USD");
      if (change == Change::no_currency) RE2::GlobalReplace(&text, "EUR", "");
    }
    return texts;
  }
};

class Histories : public testing::Test {
 protected:
  // Each run syncs the state file, which on a disk takes ten times as long as the run itself.
  Histories() {
    const std::filesystem::path in_memory = "/dev/shm" / directory_.filename();
    if (std::error_code error; std::filesystem::create_directory(in_memory, error)) directory_ = in_memory;
  }
  ~Histories() override { std::filesystem::remove_all(directory_); }

  // Appends the rules, the files and the result to the transcript.
  Result<Summary> reconcile(History& history, int run, const std::vector<std::string>& texts, Ledger& ledger) {
    Request request{.from = iso_date(run == 0 ? 0 : history.last_day(run - 1) + 1),
                    .to = iso_date(history.last_day(run))};
    request.now_ms = TestPayment{.time = "2026-02-01T00:00:00Z"}.time_ms();
    transcript_ += fmt::format("== --from {} --to {}\n{}", request.from, request.to, history.rules(run));
    for (std::size_t index = 0; index < texts.size(); ++index) {
      const std::string path = directory_ / fmt::format("file{}", index);
      std::ofstream(path) << texts[index];
      (index == 0 ? request.file : request.more_files.emplace_back()) = path;
      transcript_ += fmt::format("-- file{}\n{}", index, texts[index]);
    }
    auto config = ConfigFile::parse(history.rules(run), "rules.ini").value();
    Rules rules = TRY(read_rules(config, directory_));
    TRY(config.check_all_read());
    rules.memory_bytes = std::size_t{1} << 20;
    return run_reconciliation(rules, ledger, request);
  }

  void check(std::uint64_t seed) {
    History history{Prng(seed)};
    history.generate();
    if (history.change >= Change::drop_statement && !history.change_files()) return;
    if (history.change >= Change::chain_delays && history.change < Change::chain_hides && !history.change_chain())
      return;
    TestLedger ledger;
    ledger.decimals = 2;
    if (history.change == Change::other_token) ledger.symbol = "USDC";
    ledger.opening = kChainOpening + (history.change == Change::chain_hides ? 1 : 0);
    transcript_ = fmt::format("seed {}; the chain opens with {} cents\n", seed, ledger.opening);
    std::ranges::stable_sort(history.chain, {}, &Entry::day);
    for (const Entry& entry : history.chain) {
      ledger.payments.push_back({entry.reference, std::to_string(entry.cents), iso_date(entry.day) + "T12:00:00Z"});
      transcript_ += fmt::format("chain: {} {} {}\n", iso_date(entry.day), entry.reference, decimal(entry.cents));
    }
    std::filesystem::remove(directory_ / "state");
    const std::string change = kChangeNames.at(std::to_underlying(history.change));
    const std::string layout = kLayoutNames.at(std::to_underlying(history.layout));
    for (int run = 0; run < std::ssize(history.last_days); ++run) {
      const std::vector<std::string> texts = history.write_files(run);
      // A series starts with its first run, so a later run cannot answer for an earlier period.
      if (texts.empty() && run == 0) return;
      if (texts.empty()) continue;
      auto summary = reconcile(history, run, texts, ledger);
      const auto asks_for_order = [](const std::string& note) { return note.contains("Set [file] order"); };
      if (summary && std::ranges::any_of(summary->notes_and_doubts(), asks_for_order) &&
          !std::exchange(history.states_order, true))
        summary = reconcile(history, run, texts, ledger);
      const Verdict found = summary && summary->verdict().has_passed() ? Verdict::clean : Verdict::not_clean;
      const Verdict expected = history.verdict(run);
      transcript_ += summary ? fmt::format("=> {} {}\n", describe_outcome(*summary),
                                           fmt::join(summary->notes_and_doubts(), "\n   "))
                             : summary.error().text;
      seen_.insert({{change, expected}, {layout, expected}});
      // Correct files must not make a run fail either.
      const bool may_fail =
          run >= history.changed_run || history.change == Change::no_currency || history.change == Change::other_token;
      if ((expected != Verdict::either && found != expected) || (!summary && !may_fail)) {
        std::string& shortest = failures_[fmt::format("{}, {}: wrongly {}", layout, change,
                                                      found == Verdict::clean ? "clean" : "not clean")];
        if (shortest.empty() || transcript_.size() < shortest.size()) shortest = transcript_;
        return;
      }
      if (!summary) return;  // The operator cannot continue before this period is reconciled.
    }
  }

  TemporaryFolder on_disk_{"history"};
  std::filesystem::path directory_ = on_disk_.path();
  std::string transcript_;
  std::map<std::string, std::string> failures_;  // the shortest transcript of each kind
  std::set<std::pair<std::string, Verdict>> seen_;
};

TEST_F(Histories, AreCleanExactlyIfTheyAreCompleteAndTheMoneyAgrees) {
  const char* const count = std::getenv("HANSE_HISTORY_SEEDS");
  for (std::uint64_t seed = 0; seed < (count == nullptr ? 2000 : std::stoull(count)); ++seed) check(seed);
  for (const auto& [kind, transcript] : failures_) ADD_FAILURE() << kind << "\n" << transcript;
  for (const std::string_view change : kChangeNames) {
    const bool is_harmless = change == "none" || change == "reorder";
    EXPECT_TRUE(seen_.contains({std::string(change), is_harmless ? Verdict::clean : Verdict::not_clean})) << change;
  }
  for (const char* layout : kLayoutNames) {
    EXPECT_TRUE(seen_.contains({layout, Verdict::clean})) << layout;
    EXPECT_TRUE(seen_.contains({layout, Verdict::not_clean})) << layout;
  }
}

}  // namespace
}  // namespace hanse::reconcile::history_test
