# On a new machine, start with `make demo`. To change rules or code, start with `make dev`.

PYTHON  ?= python3
VENV    := .venv
BIN     := $(VENV)/bin
STAMP   := $(VENV)/.installed
TEST    := $(VENV)/.test
DEV     := $(VENV)/.dev
SERVE   := $(VENV)/.serve
WHEEL   := $(VENV)/.wheel
BUILDER := build/venv
SHIPPED := $(shell find pveforensics rules reports -type f -not -name '*.pyc')

# Compiling every installed module takes over a minute, and most are never imported. Python compiles the rest on first use.
unexport PYTHONDONTWRITEBYTECODE
PIP     := $(BIN)/python -m pip install -q --disable-pip-version-check --no-compile
INSTALL := PIP_CONSTRAINT=$(CURDIR)/constraints.txt PIP_BUILD_CONSTRAINT=$(CURDIR)/constraints.txt $(PIP)

# `make dev` creates this marker, so that the other targets keep the editable install instead of installing a copy.
EDITABLE    := $(VENV)/.editable
IF_EDITABLE := $(if $(wildcard $(EDITABLE)),--editable)
PROGRAM     := $(if $(IF_EDITABLE),$(DEV),$(WHEEL))

.PHONY: dev demo serve test test-all test-debian install-debian test-latest golden facts timings check quick lint types js contracts rules system wheel package clean screenshots fuzz compare-release drills rewrites

demo: $(STAMP)
	@mkdir -p demo/out
	@$(BIN)/pveforensics analyze demo/demo-cluster.tgz -o demo/out/demo-postmortem.html --json demo/out/demo.json --markdown demo/out/demo.md
	@echo
	@echo "The report: $(CURDIR)/demo/out/demo-postmortem.html"

# Install the checkout in editable mode with the development tools, so that every command uses its code and rules.
dev: $(VENV)/bin/python
	@$(INSTALL) --editable '.[serve]' -r requirements-dev.txt
	@rm -f $(WHEEL)
	@touch $(STAMP) $(SERVE) $(TEST) $(DEV) $(EDITABLE)
	@echo "$(VENV) now runs this checkout. Activate it with: . $(BIN)/activate"

# Pass options like this: make serve OPTIONS='--listen 127.0.0.1:9000'
serve: $(SERVE)
	@$(BIN)/pveforensics serve $(OPTIONS)

# With work stealing, a worker runs whole files, so that their fixtures are not computed in each worker.
PYTEST := $(BIN)/python -P -m pytest -n auto --dist worksteal

# These tests use the wheel. An editable install is restored afterward, even if they fail.
define test_wheel
status=0; $(1) || status=$$?; \
if [ -e $(EDITABLE) ]; then $(INSTALL) --no-deps --editable . && rm -f $(WHEEL); fi; \
exit $$status
endef

# Run the short suite, which installs nothing outside of $(VENV). SUITE=all adds the other tests, as CI does.
# TESTS selects directories or files.
SUITE := short
test: $(if $(filter all,$(SUITE)),system $(DEV)) wheel
	@$(call test_wheel,$(PYTEST) --suite=$(SUITE) $(TESTS))

# Run every test with all its variations. VARIATIONS=10 takes ten times as many random ones.
test-all: system $(DEV) wheel
	@$(call test_wheel,VARIATIONS=$(or $(VARIATIONS),1) $(PYTEST))

# Proxmox VE runs Debian's Python, which is older than that of .python-version and lacks features of later patch releases.
ON_DEBIAN := PYTHON=/usr/bin/python3 VENV=build/debian
test-debian: install-debian
	@$(MAKE) -s $(ON_DEBIAN) --assume-old=wheel test TESTS='tests/cli tests/golden'

install-debian:
	@$(MAKE) -s $(ON_DEBIAN) types wheel

# Users also have a newer Python than that of .python-version. There, pip compiles lz4, which has no wheel for it.
# It also builds the program, unless WHEEL_FILE names a built wheel.
LATEST_PYTHON ?= python3.15
LATEST_BIN    := build/latest/bin
WHEEL_FILE    ?= .
test-latest:
	@$(LATEST_PYTHON) -m venv --clear build/latest
	@PIP_BUILD_CONSTRAINT=$(CURDIR)/constraints.txt $(LATEST_BIN)/python -m pip install -q --disable-pip-version-check \
		--no-compile -c constraints.txt -r requirements-test.txt $(WHEEL_FILE)
	@$(LATEST_BIN)/pveforensics demo --quiet --output build/latest/demo.html
	@$(LATEST_BIN)/python -P -m pytest -q --suite=short $(or $(TESTS),tests/golden/test_reports.py)

# Update the golden files from the checkout, and list those that changed. Read the diff.
GOLDEN := tests/golden tests/unit/case/test_document.py tests/unit/advice/test_repair_trials.py
golden: $(DEV)
	@PYTHONPATH=$(CURDIR) UPDATE_GOLDEN=1 $(BIN)/python -P -m pytest -q -n auto --snapshot-update $(GOLDEN)
	@git diff --stat -- tests

# Store the facts of the checkout for the golden reports that ONLY selects by name, and for new ones.
facts: $(DEV)
	@PYTHONPATH=$(CURDIR):$(CURDIR)/tests $(BIN)/python -m support.checks.expected_facts '$(or $(ONLY),^$$)'
	@git diff -- tests/golden/facts.yaml

check: lint types js contracts rules

# Run the linters, the short suite, and all tests of what changed since this branch left BASE. This uses the checkout.
BASE ?= main
quick: lint types contracts
	@PYTHONPATH=$(CURDIR) $(BIN)/python .ci/quick.py $(BASE)

# Measure the tests, and list those that `make test` leaves out in .ci/slow-tests.tsv.
timings: system $(DEV)
	@PYTHONPATH=$(CURDIR) $(PYTEST) -q --suite=short --with-slow -p timings

lint: $(DEV)
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .

types: $(DEV)
	$(BIN)/mypy
	$(BIN)/mypy packaging/*.py tests/drills/run.py

# Lint the scripts of the pages, check their types, and test their logic.
js:
	@sh .ci/npm-packages
	npm run --silent lint
	npm run --silent types
	npm run --silent test

contracts: $(DEV)
	$(BIN)/lint-imports

rules: $(PROGRAM)
	$(BIN)/pveforensics rules lint
	$(BIN)/pveforensics rules test

# Install the Debian and npm packages that `make test-all` needs, such as a browser and a journal writer.
system:
	@PYTHON=$(PYTHON) sh .ci/system-packages
	@sh .ci/npm-packages

$(VENV)/bin/python:
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 11))' || { echo "Python 3.11 or newer is needed; set PYTHON=/path/to/it"; exit 1; }
	@$(PYTHON) -m venv $(VENV) || { echo "python3 -m venv failed; on Debian: apt install python3-venv"; exit 1; }

$(STAMP): $(VENV)/bin/python pyproject.toml constraints.txt
	@echo "setting up $(VENV) (once) ..."
	@$(INSTALL) $(IF_EDITABLE) .
	@touch $@

$(SERVE): $(STAMP) $(SHIPPED)
	@$(INSTALL) $(IF_EDITABLE) '.[serve]'
	@touch $@

$(TEST): $(STAMP) requirements-test.txt
	@$(PIP) -c constraints.txt -r requirements-test.txt
	@touch $@

$(DEV): $(TEST) requirements-dev.txt
	@$(PIP) -c constraints.txt -r requirements-dev.txt
	@touch $@

# Tests run against the built wheel instead of the checkout, because the wheel is what users install.
# The wheel is reinstalled every time, because an editable install may have replaced it.
wheel:
	@rm -f $(WHEEL)
	@$(MAKE) -s $(WHEEL)

$(WHEEL): $(TEST) $(SHIPPED)
	@rm -rf dist
	@$(BIN)/python -m build --no-isolation --outdir dist . >/dev/null
	@$(PIP) --no-deps --force-reinstall dist/*.whl
	@touch $@

# Build the wheel, and a single file and a .deb for each Debian release, in dist/. This does not use or change $(VENV).
package: $(BUILDER)/.installed
	@PIP_ROOT_USER_ACTION=ignore $(BUILDER)/bin/python -B packaging/build_packages.py

$(BUILDER)/.installed: constraints.txt pyproject.toml
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 11))' || { echo "Python 3.11 or newer is needed; set PYTHON=/path/to/it"; exit 1; }
	@$(PYTHON) -m venv --clear $(BUILDER) || { echo "python3 -m venv failed; on Debian: apt install python3-venv"; exit 1; }
	@$(BUILDER)/bin/python -I -m pip install -q --disable-pip-version-check -c constraints.txt build chardet hatchling jinja2 msgspec packaging pyyaml typer
	@touch $@

# Fuzz all readers for ten minutes, half with seeded damage and half with atheris. Failing inputs are saved in fuzz-findings/.
FUZZ_SECONDS ?= 600
FUZZ_SEED    ?= 2
fuzz: $(PROGRAM)
	@$(PIP) -r requirements-fuzz.txt
	$(BIN)/python -P tests/fuzz/run.py --seconds $$(($(FUZZ_SECONDS) / 2)) --seed $(FUZZ_SEED)
	$(BIN)/python -P tests/fuzz/run.py --seconds $$(($(FUZZ_SECONDS) / 2))

# Print how the results of the checkout, or of the commit NEW, differ from those of OLD. ONLY selects recordings by name.
OLD ?= 5da76b38
compare-release: $(DEV)
	@$(BIN)/python tests/releases/compare_release.py $(OLD) $(NEW) --only '$(ONLY)' --batches $(BATCHES)

# Test each recorded outage under other conditions, alone and in pairs. OPTIONS can name directories of other episodes.
rewrites: system $(DEV)
	@PYTHONPATH=$(CURDIR):$(CURDIR)/tests $(BIN)/python -m support.recordings.rewritten_outages $(OPTIONS)

# Record the missing episodes of BATCH in the lab that the file LAB describes, and score them. This uses the checkout.
BATCH    ?= known
EPISODES ?= drills/$(BATCH)
DRILL    := PYTHONPATH=$(CURDIR) $(BIN)/python tests/drills/run.py
CHECKOUT := --cmd '$(CURDIR)/$(BIN)/python -P -m pveforensics'
drills: $(DEV)
	@test -n '$(LAB)' || { echo "Name the settings of your lab: make drills LAB=FILE. See tests/drills/README.md."; exit 2; }
	@$(DRILL) record '$(LAB)' tests/drills/batches/$(BATCH).toml '$(EPISODES)' $(CHECKOUT); status=$$?; \
	if [ $$status -le 1 ]; then $(DRILL) score '$(EPISODES)' $(CHECKOUT) || status=$$?; fi; \
	exit $$status

# Build the demo bundle from the simulated cluster that the tests also use.
demo/demo-cluster.tgz: tests/support/simulations/cluster_simulation.py tests/support/bundles/metric_files.py $(wildcard tests/support/simulations/demo_*.py) | $(STAMP)
	PYTHONPATH=tests $(BIN)/python -m support.simulations.compose --demo

# Update the README's image from the demo. Also save each golden report in light and dark mode, 1280 and 390 px wide.
screenshots: system $(DEV) $(PROGRAM)
	PYTHONPATH=tests $(BIN)/python tests/browser/screenshots.py --demo docs/report.png
	PYTHONPATH=tests $(BIN)/python tests/browser/screenshots.py screenshots

clean:
	rm -rf $(VENV) dist build demo/out
